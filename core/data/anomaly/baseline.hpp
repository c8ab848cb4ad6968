#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "core/data/anomaly/usual_day.hpp"

namespace signet {

/// Groups of inputs, whose covariances with other groups are ignored to bound the cost. Each input
/// is in one of them.
using InputBlocks = std::vector<std::vector<std::size_t>>;

/// The entries of a square matrix for each block.
std::size_t entries_count(const InputBlocks& blocks);

/// How the normal samples of one board are distributed: their normalised inputs x, and the errors
/// e = output - x of their reconstruction. The score of a sample is
///
///     |whitening (x - mean)|^2 + |error_scale * (e - error_mean)|^2
///
/// The first term is a squared Mahalanobis distance. Each term has a mean of at most 1/2 on the
/// normal samples.
struct Baseline {
  InputBlocks blocks = {};
  std::vector<float> whitening = {};  ///< a square matrix for each block, row by row
  std::vector<float> mean = {}, error_mean = {}, error_scale = {};  ///< [inputs]
  UsualDay day = {};  ///< is subtracted from x and the output first

  bool empty() const { return mean.empty(); }
  /// Also splits the first term into `parts`, one for each input; a part can be negative.
  double score(std::span<const float> inputs, std::span<const float> outputs,
               std::span<double> parts) const;

  bool operator==(const Baseline&) const = default;
};

/// Sums over normal samples, from which a baseline follows.
class BaselineSums {
 public:
  BaselineSums(std::size_t inputs, InputBlocks blocks);

  /// Ignores a sample with a value that is not finite.
  void add(std::span<const float> inputs, std::span<const float> outputs);
  void add(const BaselineSums& other);
  std::size_t samples() const { return samples_; }

  /// The scale of input i is its deviation, but at least floors[i], which must be positive. Needs a
  /// sample.
  Baseline baseline(std::span<const double> floors) const;

 private:
  InputBlocks blocks_;
  std::size_t samples_ = 0;
  std::vector<double> inputs_, products_, errors_, error_squares_;  // products_ is like whitening
};

}  // namespace signet
