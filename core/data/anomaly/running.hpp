#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "core/data/settings/spec.hpp"

namespace signet {

// The inputs of data.derive = "running". They depend only on the rows of the window, of which a
// series has fewer at its start. Missing values are left out of the means.

/// The least data.window.rows.
inline constexpr std::size_t kRunningRowsMin = 8;

struct RunningInput {
  enum class Kind {
    Last,  ///< the value of the last row; if it is missing, the mean
    Mean,  ///< the weighted mean of the values
    Step,  ///< the root of the weighted mean of the squared differences of successive values
  };

  std::size_t column = 0;
  Kind kind = Kind::Last;

  std::string_view what() const {
    return kind == Kind::Last ? "last" : kind == Kind::Mean ? "mean" : "step";
  }
};

/// The last value of each column, the means of the columns of numbers, and then their steps.
std::vector<RunningInput> running_inputs(const DataSpec& spec,
                                         const std::vector<std::string>& columns);

/// A running mean scatters like the plain mean of this number of rows: a quarter of the window.
double running_span(const SeriesSpec& series);

/// The weight of each row of the window, from the last row backwards. They fall exponentially.
std::vector<double> running_weights(const SeriesSpec& series);

}  // namespace signet
