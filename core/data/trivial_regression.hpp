#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "core/data/dataset.hpp"

namespace signet {

/// The best answers for the targets of some samples that need no model: their mean, or for windows
/// the last value of a column, whichever has the smaller squared error.
struct TrivialRegression {
  std::vector<std::optional<std::size_t>> columns;  ///< for each target; none: the mean
  double loss = 0;                                  ///< mean squared error, in the targets' units
};

/// Judges `samples` of `data`, or all if that is empty. The result depends on no other sample; a
/// missing last value counts as the mean of the target. None if the data have no targets, or cannot
/// be read.
std::optional<TrivialRegression> trivial_regression(const Dataset& data,
                                                    std::span<const std::uint32_t> samples = {});

}  // namespace signet
