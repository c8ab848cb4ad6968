#include "cli/init/time_spelling.hpp"

#include <algorithm>
#include <set>

#include "cli/init/time_doubts.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"
#include "core/input/table/csv_number.hpp"
#include "core/input/table/reading_columns.hpp"

namespace signet {
namespace time_spelling_detail {

using Column = TimeCells::Column;

template <typename Test>
bool most_cells(const Column& column, Test test) {
  return 10 * std::ranges::count_if(column.cells, test) >= 9 * std::ssize(column.cells);
}

bool has_digits(const Column& column, std::size_t count) {
  return most_cells(column, [&](const std::string& cell) {
    return cell.size() == count && cell.find_first_not_of("0123456789") == std::string::npos;
  });
}

bool is_fraction(const std::string& cell) {
  return parse_number(cell) && !whole_number(cell);
}

/// Measurements do not begin with a zero.
bool is_padded(const Column& column, std::size_t digits) {
  return has_digits(column, digits) && std::ranges::min(column.cells) < "1";
}

/// " {ampm}" if a column has AM and PM; else "".
std::string half_day_part(const TimeCells& table) {
  const auto is_half = [](std::string cell) {
    std::erase(cell, '.');
    return lower_case(cell) == "am" || lower_case(cell) == "pm";
  };
  for (const Column& column : table.columns)
    if (most_cells(column, is_half)) return " " + column.part();
  return "";
}

/// "" if the table has no dates, or if they have their clock in the same cell.
std::string date_pattern(const TimeCells& table) {
  if (!table.chosen.empty() && table.columns[table.chosen[0]].content.has_date) {
    const Column& date = table.columns[table.chosen[0]];
    if (!date.content.has_clock) return date.part();
    const auto is_midnight = [](const std::string& cell) {
      const auto time = parse_time(cell);
      return time && time->clock_ms == 0;
    };
    return most_cells(date, is_midnight) ? date.part(":day") : "";
  }
  const Column *year = table.named({"year", "yr", "yyyy", "yy", "jahr"}),
               *month = table.named({"month", "mon", "mo", "mm", "monat"}),
               *day = table.named({"dayofmonth", "day", "dy", "dd", "tag", "date"});
  if (year == nullptr || month == nullptr || day == nullptr) return "";
  const char* century = !has_digits(*year, 2) ? "" : year->cells.back() < "70" ? "20" : "19";
  return century + year->part() + "-" + month->part() + "-" + day->part();
}

/// ":{minute}" if that column has one of these names, and whole numbers; else "".
std::string finer_part(const TimeCells& table, std::size_t place,
                       std::initializer_list<std::string_view> names) {
  if (place >= table.columns.size()) return "";
  const Column& column = table.columns[place];
  const bool is_minimum = column.is_named("min") && table.named({"max"}) != nullptr;
  const bool is_named =
      std::ranges::any_of(names, [&](auto name) { return column.is_named(name); });
  return is_named && !is_minimum && std::ranges::none_of(column.cells, is_fraction)
             ? ":" + column.part()
             : "";
}

/// The hours of a clock recur each day, unlike those that a few machines have run.
bool has_daily_values(const TimeCells& table, const std::string& date, const Column& column) {
  std::set<std::int32_t> days;
  for (const WrittenTime& time : table.times(date)) days.insert(time.day);
  const std::set<std::string_view> values(column.cells.begin(), column.cells.end());
  return column.is_named("hour") || column.is_named("time") ||
         std::min<std::size_t>(values.size(), 24) * days.size() <= 2 * column.cells.size();
}

/// The ways to read a column as the clock, the likeliest first.
Cells clock_patterns(const TimeCells& table, const std::string& date, std::size_t place) {
  const Column& column = table.columns[place];
  if (column.content.has_date) return {};
  if (column.content.kind != CellKind::Numbers || !column.content.unit.empty())
    return {column.part()};
  if (is_padded(column, 4)) return {column.part(":hhmm")};
  if (is_padded(column, 6)) return {column.part(":hhmmss")};
  // 18.50 may be half past six.
  if (!names_time_of_day(column.name) || std::ranges::any_of(column.cells, is_fraction)) return {};
  const std::string minute =
      finer_part(table, place + 1, {"minute", "minutes", "min", "mn", "mi", "mm", "m"});
  if (!minute.empty())
    return {column.part() + minute +
            finer_part(table, place + 2, {"second", "seconds", "sec", "ss", "s", "sekunde"})};
  if (!has_daily_values(table, date, column)) return {};
  if (const Column* apart = table.named({"minute"})) return {column.part() + ":" + apart->part()};
  return {column.part() + ":00", column.part(":hhmm"), column.part(":hhmmss")};
}

/// True if nearly all rows get a date, and the clock runs in one direction within the days. Within
/// an hour after midnight, it may be any count.
bool gives_clock(const TimeCells& table, const std::string& pattern) {
  const std::vector<WrittenTime> times = table.times(pattern);
  std::size_t rises = 0, falls = 0;
  for (std::size_t i = 1; i < times.size(); ++i)
    if (times[i].has_date && times[i].day == times[i - 1].day &&
        times[i].clock_ms != times[i - 1].clock_ms)
      ++(times[i].clock_ms > times[i - 1].clock_ms ? rises : falls);
  return 100 * times.size() >= 95 * table.columns[0].cells.size() &&
         std::max(rises, falls) > 4 * std::min(rises, falls) &&
         std::ranges::max(times, {}, &WrittenTime::clock_ms).clock_ms >= 3'600'000;
}

/// The ways to complete times that have a clock.
Cells completions(const TimeCells& table) {
  const std::string plain = table.plain_pattern(), half = half_day_part(table);
  if (!half.empty()) return {plain + half};
  const std::size_t next = table.chosen.back() + 1;
  if (next < table.columns.size() && table.columns[next].name.starts_with("column") &&
      is_padded(table.columns[next], 3))
    return {plain + "." + table.columns[next].part()};
  return {};
}

std::string guess_pattern(const TimeCells& table, const Cells& ignored) {
  const std::string date = table.chosen.size() == 2 ? "" : date_pattern(table);
  Cells patterns;
  if (!date.empty()) {
    const std::string half = half_day_part(table);
    for (std::size_t i = 0; i < table.columns.size(); ++i)
      if (std::ranges::count(ignored, table.columns[i].name) == 0)
        for (const std::string& clock : clock_patterns(table, date, i))
          patterns.push_back(std::string(date).append(" ").append(clock).append(half));
  } else if (!table.chosen.empty()) {
    patterns = completions(table);
  } else {
    for (const Column& column : table.columns)
      if (column.content.kind == CellKind::Times) patterns.push_back(column.part() + ":00");
  }
  for (const std::string& pattern : patterns)
    if (gives_clock(table, pattern)) return pattern;
  return table.chosen.empty() && 2 * table.times(date).size() > table.columns[0].cells.size() ? date
                                                                                              : "";
}

/// A model of single rows learns more from an hour or a month as a number than from the time. But
/// periods need the time.
bool keeps_numbers(const InitCommand& command, const TimeCells& table, const std::string& pattern) {
  const auto is_number = [&](const Column& column) {
    return column.content.kind == CellKind::Numbers && column.content.unit.empty() &&
           pattern.contains("{" + column.name);
  };
  return !command.needs_order() && !command.marks_periods() &&
         !names_long_table(table.header, DataSpec()) &&
         std::ranges::any_of(table.columns, is_number);
}

}  // namespace time_spelling_detail

Result<TimeSpelling> find_time_spelling(const InitCommand& command, const Sources& sources,
                                        const DataFiles& files) {
  using namespace time_spelling_detail;
  const auto table = read_time_cells(command, sources, files);
  if (!table) return table.error();
  if (command.time_from && table->times(*command.time_from).empty())
    return Error{
        ErrorKind::Mismatch,
        "--time-from: " + quoted_text(*command.time_from) +
            " gives no row a time such as 2025-05-31 18:00; put names of columns in braces: " +
            names_text(table->header)};
  if (command.time_from || table->columns.empty())
    return TimeSpelling{command.time_from.value_or("")};
  const std::string pattern = guess_pattern(*table, command.ignored);
  if (keeps_numbers(command, *table, pattern)) return TimeSpelling();
  return TimeSpelling{
      pattern, doubt_of_times(command, *table, pattern.empty() ? table->plain_pattern() : pattern)};
}

}  // namespace signet
