#pragma once

#include <cstddef>
#include <functional>
#include <span>
#include <vector>

#include "core/base/result.hpp"

namespace signet {

/// Visits all rows in order, in blocks. `visit` may change a block, and then returns true.
using FloatPass = std::function<Status(const std::function<bool(std::span<float>)>& visit)>;

/// A column among the values of a FloatPass.
struct PassedColumn {
  std::size_t place, width;
  std::size_t count;  ///< of its values that are not NaN
};

/// The `each` lowest values of a column, its upper median, and its `each` highest values, in
/// ascending order. The column must have over 2 * `each` values. Takes up to two passes, and holds
/// only a short column in memory. Fails like `pass`.
Result<std::vector<float>> find_ends_and_median(const FloatPass& pass, const PassedColumn& column,
                                                std::size_t each);

}  // namespace signet
