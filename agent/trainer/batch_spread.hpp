#pragma once

#include <vector>

#include "agent/trainer/workspace.hpp"

namespace signet {

class Dataset;

/// Normalised data have a spread of about 1. A board with another unit or a stuck sensor has far
/// more, and its gradients would outweigh those of all others.
inline constexpr double kSpreadMax = 100;

/// Measures how far a board's batches lie from the fleet's data.
///
/// A broken sensor moves the samples of all classes, whereas a clear fault lies far out by its
/// nature. Only the *usual* classes therefore count: the board's most frequent ones, which together
/// have more than half of its samples.
class BatchSpread {
 public:
  BatchSpread() = default;
  explicit BatchSpread(const Dataset& data);

  /// The mean square of the features or of the targets, whichever is larger. Samples of other than
  /// the usual classes count as 0.
  double of(const BatchView& batch) const;

 private:
  std::vector<bool> is_usual_;  // [classes]; empty if the data have no labels
};

}  // namespace signet
