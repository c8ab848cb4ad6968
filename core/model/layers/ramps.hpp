#pragma once

#include <cstddef>

namespace signet {

/// Ramp `index` of `count` is clamp(kRampSlope x + ramp_offset(index, count), -1, 1). The ramps are
/// adjacent, each is 1 wide, and together they are centred at 0.
inline constexpr float kRampSlope = 2;
constexpr float ramp_offset(std::size_t index, std::size_t count) {
  return static_cast<float>(count - 1) - kRampSlope * static_cast<float>(index);
}

}  // namespace signet
