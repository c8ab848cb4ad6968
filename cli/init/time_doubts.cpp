#include "cli/init/time_doubts.hpp"

#include <algorithm>
#include <set>

#include <fnmatch.h>

#include "core/base/text.hpp"
#include "core/input/table/csv_number.hpp"
#include "core/input/table/date_order.hpp"

namespace signet {
namespace time_doubts_detail {

using Column = TimeCells::Column;
using Times = std::vector<WrittenTime>;

constexpr std::int32_t kHourMs = 3'600'000;

std::string century_remedy(const Column& column, std::string pattern) {
  pattern.insert(pattern.find(column.part()), "20");
  return "; if they begin with the year, add --time-from '" + printable(pattern) + "'";
}

/// Dates with points are read with the day first.
DateOrder order_with_points(const Column& column) {
  Cells dates;
  for (std::string cell : column.cells) {
    const std::size_t first = cell.find('.'), second = cell.find('.', first + 1);
    if (first > 2 || second > 5) continue;
    cell[first] = cell[second] = '/';
    dates.push_back(std::move(cell));
  }
  const DateChoice choice = choose_date_order([&](DateOrder order) {
    DateReading reading;
    for (const std::string& date : dates)
      if (const auto time = parse_time(date, order); time && !time->against_order)
        reading.ms.push_back(time->latest_utc_ms(0));
    reading.refuted = dates.size() - reading.ms.size();
    return reading;
  });
  return choice.is_guess ? DateOrder::Unknown : choice.order;
}

/// True if supposed Unix times are all valid as 2505162300, too many for a coincidence.
bool are_digits_of_dates(const TimeCells& table, const Column& column) {
  std::set<std::string> hours;
  for (const std::string& cell : column.cells) hours.insert(cell.substr(0, 8));
  return column.cells[0].size() == 10 && !column.cells[0].starts_with("20") &&
         hours.size() > (column.cells[0] > "22" ? 1U : 25U) &&
         100 * table.times("20" + column.part()).size() >= 99 * column.cells.size();
}

std::string doubt_of_date(const TimeCells& table, const Column& column,
                          const std::string& pattern) {
  if (!pattern.contains(column.part())) return "";
  const DateOrder order = column.content.has_date ? order_with_points(column) : DateOrder::Unknown;
  if (order == DateOrder::MonthFirst)
    return column.subject() +
           "seem to begin with the month, but dates with points are read with the day first; write "
           "them as 2025-05-31 or 05/31/2025";
  if (order == DateOrder::YearFirst || are_digits_of_dates(table, column))
    return column.subject() + "seem to have a year of two digits, and would be misread" +
           century_remedy(column, pattern);
  return "";
}

/// True if the hour goes from 12 to 1 within a day, or back, and is never 0 or 13.
bool lacks_afternoons(const Times& times) {
  bool jumps = false;
  for (std::size_t i = 1; i < times.size(); ++i) {
    const std::int32_t hour = times[i].clock_ms / kHourMs, before = times[i - 1].clock_ms / kHourMs;
    if (hour < 1 || hour > 12) return false;
    jumps = jumps || (times[i].day == times[i - 1].day && std::abs(hour - before) >= 9 &&
                      std::max(hour, before) == 12);
  }
  return jumps;
}

/// The end of a period such as 18:00-18:15 is read as an offset from UTC.
bool are_periods(const Times& times) {
  const auto is_beyond_zones = [](const WrittenTime& time) {
    return time.offset_ms < -12 * kHourMs;
  };
  return 10 * std::ranges::count_if(times, is_beyond_zones) > std::ssize(times);
}

bool has_clock_in_text(const Column& column) {
  return column.content.kind == CellKind::Times ||
         ::fnmatch("* [0-2][0-9]:[0-5][0-9]*", column.cells.back().c_str(), 0) == 0;
}

/// True if it rises in most of the rows in which it changes, or falls, or holds texts with digits.
bool runs_like_clock(const Column& column) {
  std::size_t rises = 0, falls = 0;
  for (std::size_t row = 1; row < column.cells.size(); ++row) {
    const std::string &cell = column.cells[row], &before = column.cells[row - 1];
    if (cell == before || cell.find_first_of("0123456789") == std::string::npos) continue;
    ++(parse_number(cell) < parse_number(before) ? falls : rises);
  }
  return std::max(rises, falls) > 2 * std::min(rises, falls);
}

/// The column of the times themselves, or of the clock beside dates that repeat.
const Column* unread_column(const InitCommand& command, const TimeCells& table,
                            const std::string& pattern, const Times& times) {
  const auto is_midnight = [](const WrittenTime& time) { return time.clock_ms == 0; };
  std::size_t repeats = 0;
  for (std::size_t i = 1; i < times.size(); ++i)
    repeats += times[i].day == times[i - 1].day ? 1 : 0;
  if (!pattern.empty() && (3 * repeats <= times.size() || !std::ranges::all_of(times, is_midnight)))
    return nullptr;
  for (const Column& column : table.columns) {
    const bool is_number = column.content.kind == CellKind::Numbers;
    // Without dates, a count of seconds is no fault unless the job needs durations.
    const bool is_named = pattern.empty()
                              ? names_time(column.name) && (!is_number || command.needs_dates())
                              : names_time_of_day(column.name);
    if ((is_named || has_clock_in_text(column)) && !column.content.has_date &&
        std::ranges::count(command.ignored, column.name) == 0 && runs_like_clock(column))
      return &column;
  }
  return nullptr;
}

bool has_unix_times(const Column& column) {
  return unix_time(parse_number(column.cells.back()).value_or(0)).has_value();
}

}  // namespace time_doubts_detail

std::string doubt_of_times(const InitCommand& command, const TimeCells& table,
                           const std::string& pattern) {
  using namespace time_doubts_detail;
  for (const std::size_t i : table.chosen)
    if (std::string doubt = doubt_of_date(table, table.columns[i], pattern); !doubt.empty())
      return doubt;
  const Times times = table.times(pattern);
  if (lacks_afternoons(times))
    return "the times of " + printable(pattern) +
           " have only the hours 1 to 12, so AM and PM are missing or wrong; write the hours 0 to "
           "23";
  if (are_periods(times))
    return "the times of " + printable(pattern) +
           " seem to be periods, whose ends would be read as UTC offsets; write only their starts";
  const Column* unread = unread_column(command, table, pattern, times);
  if (unread == nullptr || (pattern.empty() && std::ranges::any_of(table.columns, has_unix_times)))
    return "";
  if (!pattern.empty())
    return unread->subject() +
           "cannot be read as a clock, so all rows of a day have one time; write them as 18:00:00, "
           "describe them with --time-from, or name the column with --ignore";
  return "the times of " + quoted_text(unread->name) + " cannot be read, such as " +
         quoted_text(unread->cells.back()) + "; write them as 2025-05-31 18:00:00, " +
         (command.forecasts() ? "give --ahead as a number of rows, " : "") +
         "or complete them with --time-from";
}

}  // namespace signet
