#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "core/signs/common_noise.hpp"
#include "core/signs/sign_vector.hpp"

namespace signet {

/// Prepares a vector before its signs are taken, for agents whose data differ.
///
/// A sign does not show how large a value is. Many agents with small values can therefore outvote a
/// few with large ones, and an agent that alone has the samples of a class would have no influence.
/// Two remedies:
///   noise:    sign(p + u), u uniform in +-noise * mean|p|, is +1 with a probability that rises
///             linearly with p. The expected sum of the votes is proportional to the sum of the
///             vectors, as long as no value exceeds the noise (stochastic signs: Jin et al.,
///             arXiv:2002.10940; Safaryan and Richtarik, arXiv:1905.12938).
///   feedback: p = v + share * e, and e = p - mean|p| * sign: the error of the signs is added to
///             later vectors (EF-signSGD, Karimireddy et al., arXiv:1901.09847).
///
/// Memory: d floats with feedback. Cost: two passes over d floats, and a hash for each two
/// coordinates of noise. Deterministic: the same calls give the same signs on one machine.
class NoisySigns {
 public:
  /// `noise` >= 0, in units of the mean absolute value; `feedback` in [0, 1].
  NoisySigns(std::size_t dimension, double noise, double feedback);

  /// True if pack() does not change the vector.
  bool plain() const { return noise_ == 0 && feedback_ == 0; }

  /// Writes the signs of v ([dimension]) and overwrites v. Returns the mean of |p|. `coin` seeds
  /// the noise and the random signs of zeros.
  /// With `common` noise, `coin` seeds the signs of zeros only, and the vote is limited
  /// (vote_limit.hpp).
  double pack(std::span<float> v, ZeroRule rule, std::uint64_t coin, PackedSigns& into,
              const std::optional<CommonNoise>& common = std::nullopt);

 private:
  void take_back(std::span<const float> said, float scale);

  float noise_, feedback_;
  std::vector<float> error_;  // e; empty without feedback
};

}  // namespace signet
