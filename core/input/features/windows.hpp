#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "core/base/result.hpp"
#include "core/input/load.hpp"

namespace signet {

/// Positions of a table's rows, as found by the parser.
struct RowPlaces {
  std::vector<RowPlace> places = {};  ///< one per row; empty: all rows are one series
  float longest_s = 0;                ///< maximum time between two rows of a series
};

/// Shape of one row: spec.input without the rows of a window. Empty if that is empty.
std::vector<std::size_t> row_shape(const DataSpec& spec);

/// Makes samples of spec.series.rows consecutive rows, without gaps in time and within a group. The
/// rows of a group need not be adjacent. A sample cannot end with a row whose label is below 0 or
/// whose target is missing.
///
/// Fails with Missing if no series is long enough, naming the longest one and `file`.
Result<Dataset> into_windows(const DataSpec& spec, Dataset rows, RowPlaces places,
                             const std::string& file);

}  // namespace signet
