#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "cli/init/table_survey.hpp"

namespace signet {

/// The times of a table's rows. Indices are those of the survey's columns.
struct TableTimes {
  std::vector<std::size_t> columns;  ///< empty if the rows have no times
  bool is_guess = false;             ///< another column has times, too
  bool has_clock = false;
  bool has_days = false;                 ///< there are dates, and their meaning is known
  DateOrder dates = DateOrder::Unknown;  ///< if some dates need it, and others show it
  std::optional<std::size_t> group;      ///< the column that tells series apart
  std::int64_t interval_ms = 0;          ///< the median within a series; 0: unknown
  std::int64_t span_ms = 0;              ///< the number of different times, times the interval
  /// For each row, its time as a number of intervals; empty without dates or an interval.
  std::vector<std::optional<std::int64_t>> ticks;
};

/// `ignored` has an entry for each column. Without a given `group`, and if `needs_series`, it is a
/// column of few values whose rows take turns with the same times; `answer` is never chosen.
TableTimes find_times(const TableSurvey& survey, const std::vector<bool>& ignored,
                      std::optional<std::size_t> group, bool needs_series,
                      std::optional<std::size_t> answer);

}  // namespace signet
