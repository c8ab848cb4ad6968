#pragma once

// Inputs for the shape of a whole recording. The kernels are those of MiniRocket (Dempster, Schmidt
// and Webb, 2021), but nothing is fitted to the data, so that boards need not agree on anything.

#include <array>
#include <cstddef>
#include <span>
#include <vector>

namespace signet {

inline constexpr std::size_t kPatternKernels = 84, kPatternTaps = 9;
/// A steep ramp in place of a step keeps rounding errors small.
inline constexpr float kPatternSlope = 16;

/// The share of a kernel's outputs that exceed `level` times their mean size.
struct Pattern {
  std::size_t column = 0, dilation = 1;
  std::array<float, kPatternTaps> weights{};
  float level = 0;

  /// `values` have the mean 0, and continue with 0 at both ends.
  float share_in(std::span<const float> values) const;
};

/// All kernels for each of up to six dilations, dealt to `columns` in turn.
std::vector<Pattern> patterns_for(std::size_t rows, std::span<const std::size_t> columns);

}  // namespace signet
