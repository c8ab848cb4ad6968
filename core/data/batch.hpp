#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "core/data/feature_rows.hpp"

namespace signet {

/// Normalised samples, for training or evaluation.
///
/// `features` is [size, features_count], row by row. Classification also has labels, [size], and
/// regression has targets, [size, targets_count].
struct BatchView {
  std::size_t size = 0;
  std::span<const float> features;
  std::span<const std::int32_t> labels;
  std::span<const float> targets;
  /// Regression: the deviation of each target in its own unit, in which losses are reported; empty:
  /// 1.
  std::span<const float> target_deviation = {};
  /// Classification: added to the outputs for gradients, but not for evaluations; empty: 0.
  std::span<const float> class_offsets = {};

  /// Samples [first, first + count) of this batch.
  BatchView slice(std::size_t first, std::size_t count) const;
};

/// Memory of a batch, reused in all rounds to avoid allocations.
struct Batch {
  std::size_t size = 0;
  std::vector<float> features;
  std::vector<std::int32_t> labels;
  std::vector<float> targets;
  std::vector<float> target_deviation = {};
  RowBuffer raw = {};                     ///< buffer for samples from a file
  std::string problem = {};               ///< why that file could not be read; "" if it could
  std::vector<float> class_offsets = {};  ///< not changed by Dataset::gather()
  /// Dataset::gather() replaces missing values by the means of the normalisation, so that no sample
  /// depends on the others.
  bool fills_from_normalisation = false;

  BatchView view() const {
    return {size, features, labels, targets, target_deviation, class_offsets};
  }
};

}  // namespace signet
