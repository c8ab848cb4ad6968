#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"
#include "core/input/table/written_time.hpp"

namespace signet {

enum class CellKind { Empty, Numbers, Words, Times, UnixTimes };

/// The contents of a column, judged by its first cells.
struct ColumnContent {
  CellKind kind = CellKind::Empty;
  bool has_date = false, has_clock = false;
  bool varies = false;
  bool named_time = false;  ///< its name suggests times
  std::string unit = {};    ///< that most of its numbers have in their cells; "": none
};

/// The error for a date such as 05/06/2024, without a place.
Error ambiguous_date(std::string_view cell);
/// For a date whose day and month contradict data.dates.
Error date_against_order(std::string_view cell);

bool names_time(const std::string& name);
/// True for names such as "hour", "Time (24h)" and "local_time".
bool names_time_of_day(const std::string& name);

/// Numbers are times only if the name of the column suggests it, and most of them are Unix times,
/// or all from some row on, as when a clock is set.
ColumnContent column_content(const std::string& name, const std::vector<std::string_view>& cells,
                             DateOrder dates);

struct TimeCandidate {
  std::size_t column = 0;
  ColumnContent content;
  bool ignored = false;  ///< by the job
};

struct TimeChoice {
  std::vector<std::size_t> columns;  ///< one with complete times, or dates and times of day
  std::optional<std::size_t> other;  ///< a column that may be meant instead
};

/// Constant columns give way to others, then ignored ones, then those without a name of times.
TimeChoice choose_time_columns(const std::vector<TimeCandidate>& candidates);

/// The time of a row from these columns; none if it is invalid.
std::optional<WrittenTime> time_in(const std::vector<std::string_view>& fields,
                                   const std::vector<std::size_t>& columns, DateOrder dates);

}  // namespace signet
