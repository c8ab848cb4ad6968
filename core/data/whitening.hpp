#pragma once

// data.normalise = "whiten". A few strong directions of the inputs would dominate the signs of all
// gradients, so a run shrinks them to the strength of the weakest of them.

#include <cstddef>
#include <span>

#include "core/data/summary.hpp"

namespace signet {

class Dataset;

inline constexpr std::size_t kWhitenedMax = 16'384, kDirectionsMax = 16;
/// The directions of fewer samples would resemble single ones.
inline constexpr std::size_t kDirectionSamplesMin = 200;

/// Gives all inputs the root mean square of the deviations of those that vary.
void use_common_deviation(const DataSummary& summary, Normalisation& scales);

/// The principal components of a board's rows, after a normalisation by rounded(`own`) and to the
/// length 1. Each is as long as the deviation of the unscaled rows along it. None with too few
/// samples.
Directions main_directions(const Dataset& data, const DataSummary& own, bool common_scale);

/// Sets the whitening of `run`. A board's weight and spread count at most as four times those of
/// the median board, and no direction is removed completely.
void add_whitening(std::span<const DataSummary> boards, bool common_scale, Normalisation& run);

/// For normalised samples, [samples, inputs].
void whiten(const Normalisation& normalisation, std::span<float> samples);
/// The same, but slower, and with the same bits on all machines.
void whiten_exactly(const Normalisation& normalisation, std::span<float> rows);

}  // namespace signet
