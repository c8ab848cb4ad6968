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
  bool is_guess = false;             ///< the job must name the columns
  bool has_rivals = false;           ///< that is because other columns have times too
  bool has_clock = false;
  bool has_days = false;                 ///< there are dates, and their meaning is known
  DateOrder dates = DateOrder::Unknown;  ///< if the dates show it, and their form needs it
  std::optional<std::size_t> group;      ///< the column that tells series apart
  std::optional<std::size_t> series;     ///< the same, even if the task needs no series
  std::string doubt;                     ///< a warning about another such column, or ""
  std::int64_t interval_ms = 0;          ///< the median within a series; 0: unknown
  std::int64_t regular_interval_ms = 0;  ///< see regular_interval_ms()
  bool changes_pace = false;             ///< only the first rows have a regular interval
  std::int64_t span_ms = 0;              ///< the number of different times, times the interval
  /// The usual pace of a series, also if its clock is too coarse to tell its rows apart.
  std::optional<double> rows_per_s;
  /// For each row, its time as a number of intervals; empty without dates or an interval.
  std::vector<std::optional<std::int64_t>> ticks;
  std::vector<std::size_t> order;  ///< the rows by their ticks; empty without these
};

/// `ignored` has an entry for each column. If no column has times, rising Unix times are taken with
/// any name. Without a given `group`, and if `needs_series`, it is a
/// column of few values whose rows take turns; `answer` is never chosen.
TableTimes find_times(const TableSurvey& survey, const std::vector<bool>& ignored,
                      std::optional<std::size_t> group, bool needs_series,
                      std::optional<std::size_t> answer);

}  // namespace signet
