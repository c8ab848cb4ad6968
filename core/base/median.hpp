#pragma once

#include <algorithm>
#include <iterator>
#include <numeric>
#include <vector>

#include "core/base/check.hpp"

namespace signet {

/// Which value is the median of an even number of values.
enum class Middle {
  Mean,   ///< the mean of the middle two; integers are rounded down
  Lower,  ///< the lower of them, which one of two values cannot raise
  Upper,
};

/// The median, in linear time. `values` must not be empty.
template <typename T>
T median_of(std::vector<T> values, Middle middle = Middle::Mean) {
  SIGNET_CHECK(!values.empty(), "a median of nothing");
  const auto upper = values.begin() + std::ssize(values) / 2;
  std::nth_element(values.begin(), upper, values.end());
  if (middle == Middle::Upper || values.size() % 2 == 1) return *upper;
  const T lower = *std::max_element(values.begin(), upper);
  return middle == Middle::Lower ? lower : std::midpoint(lower, *upper);
}

}  // namespace signet
