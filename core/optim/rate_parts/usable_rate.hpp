#pragma once

#include <algorithm>
#include <limits>

namespace signet {

/// Converts a rate to a valid float. Negative sums mean no step: the cross estimate of pure noise
/// can be negative. Sums are finite, because votes are checked.
inline float usable_rate(double rate) {
  if (!(rate > 0)) return 0;
  return static_cast<float>(std::min(rate, double{std::numeric_limits<float>::max()}));
}

}  // namespace signet
