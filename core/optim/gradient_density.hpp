#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

namespace signet {

/// Estimates the share of a model's parameters that one sample has a gradient for.
///
/// L = d assumes a curvature of 1 along each coordinate. But the loss is a mean over samples, so a
/// row of an embedding only has as much of it as its share of the samples. A coordinate counts in
/// full if all micro-batches have a gradient for it, and otherwise as one sample for each that has.
///
/// ReLU units also cause zeros, and their rates need no correction. The share s therefore becomes
/// s / (1 - 3 s): about s for embeddings, and 1 from a quarter on.
///
/// Memory: a byte for each of up to 65,536 evenly spaced coordinates.
class GradientDensity {
 public:
  explicit GradientDensity(std::size_t dimension);

  /// Begins a new round.
  void clear();
  /// Adds a micro-batch gradient, as SignStatistics::add() does.
  void add(std::span<const float> piece);
  /// In (0, 1), for a batch of so many samples; none if the gradients are dense, or all zero.
  std::optional<double> value(std::size_t samples) const;

 private:
  std::size_t dimension_, stride_;
  std::vector<std::uint8_t> counts_;  // of the gradients in which a coordinate is not zero
  std::size_t gradients_ = 0, added_ = 0;
};

}  // namespace signet
