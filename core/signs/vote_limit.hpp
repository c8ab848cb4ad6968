#pragma once

#include <span>

#include "core/signs/common_noise.hpp"
#include "core/signs/sign_vector.hpp"

// A limit of votes with common noise, which agents keep and the coordinator can check.
//
// With noise u that is uniform in +-w, sign(p + u) differs from sign(u) with the probability
// min(|p| / w, 1) / 2. The size of a vote is the mean of min(|p| / w, 1): twice the share of its
// signs that differ from those of the noise. Signs that ignore the noise, such as constant or
// random ones, have the size 1, and reversed votes more.

namespace signet {

/// A change with the fleet's median mean |p| is within this limit.
inline constexpr double kVoteSizeMax = 0.5;
/// Votes are limited from this `training.noise` on. With less, usual votes would exceed the limit.
inline constexpr double kLimitedNoiseMin = 2;

/// Scales `change` down if its vote would be larger than kVoteSizeMax. `range`: w, above 0.
void limit_vote(std::span<float> change, float range);

/// True if the vote is larger than kVoteSizeMax; for a vote within the limit, with a probability
/// below 10^-6. Abstentions (`abstained` may be empty) count as signs that differ from the noise.
/// Cost: a digest of the signs, which chooses up to 2,048 coordinates, and a hash for each of them.
bool exceeds_limit(const SignVector& signs, const SignVector& abstained, const CommonNoise& noise);

}  // namespace signet
