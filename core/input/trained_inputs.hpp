#pragma once

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <string>
#include <vector>

#include "core/data/notes.hpp"

namespace signet {

/// The values that a column had in the training data.
struct TrainedRange {
  float low = -INFINITY, high = INFINITY;
  /// The range is that of the previous row's value minus this row's. A forecast of changes works at
  /// any level of its targets.
  bool of_steps = false;
  /// Values beyond these limits are wild, and are clipped to them.
  float clip_low = -INFINITY, clip_high = INFINITY;
  /// For the target of a forecast: a single larger step is a bad reading.
  float jump_max = INFINITY;

  bool is_wild(float value) const { return value < clip_low || value > clip_high; }
  float clipped(float value) const { return std::min(std::max(value, clip_low), clip_high); }
  bool excludes(float value) const;
  /// For `count` values that it excludes.
  std::string warning(const std::string& column, std::uint64_t count, float example) const;
};

/// Describes a model's training inputs, so that later data can be compared with them.
struct TrainedInputs {
  RowTraits rows = {};
  std::vector<TrainedRange> ranges = {};  ///< for each column of a row; empty: unknown
  bool keeps_empty_rows = false;          ///< a row without any value is a sample
  bool watches_gaps = false;              ///< columns can be dead; see usual_gaps.hpp
};

}  // namespace signet
