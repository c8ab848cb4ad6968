#include "core/input/table/time_columns.hpp"

#include <algorithm>
#include <array>
#include <limits>

#include "core/input/table/csv_number.hpp"

namespace signet {
namespace {

char to_lower(char c) {
  return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
}

bool names_time(const std::string& name) {
  constexpr std::array parts = {"time", "date", "stamp", "epoch", "unix", "zeit", "datum", "fecha"};
  constexpr std::array wholes = {"t", "ts", "utc"};
  std::string lower = name;
  std::ranges::transform(lower, lower.begin(), to_lower);
  return std::ranges::count(wholes, lower) > 0 || std::ranges::any_of(parts, [&](const char* part) {
           return lower.find(part) != std::string::npos;
         });
}

std::optional<WrittenTime> read_field_time(std::string_view text, DateOrder dates) {
  if (const auto time = parse_time(text, dates)) return time;
  const auto number = parse_number(text);
  return number ? unix_time(*number) : std::nullopt;
}

TimeForm form_of(const WrittenTime& time) {
  if (!time.has_date) return TimeForm::Clock;
  return time.has_clock ? TimeForm::Moment : TimeForm::Date;
}

}  // namespace

TimeColumn time_column(const std::string& name, const std::vector<std::string_view>& values,
                       DateOrder dates) {
  TimeColumn column;
  std::size_t times = 0, others = 0, numbers = 0;
  double last = -std::numeric_limits<double>::infinity();
  for (const std::string_view value : values) {
    if (is_missing(value)) continue;
    const auto number = parse_number(value);
    if (number && !names_time(name)) return {};
    const auto time = read_field_time(value, dates);
    numbers += number ? 1 : 0;
    (time && !(number && *number < last) ? times : others) += 1;
    if (number) last = *number;
    if (time && column.form == TimeForm::None) column.form = form_of(*time);
  }
  column.is_number = numbers > 0;
  const bool holds = column.is_number ? others == 0 && times == numbers : times > others;
  return holds ? column : TimeColumn{};
}

std::vector<std::size_t> moments_among(const std::vector<TimeColumn>& columns) {
  const auto first = [&](TimeForm form) -> std::vector<std::size_t> {
    const auto found = std::ranges::find(columns, form, &TimeColumn::form);
    if (found == columns.end()) return {};
    return {static_cast<std::size_t>(found - columns.begin())};
  };
  if (auto whole = first(TimeForm::Moment); !whole.empty()) return whole;
  auto parts = first(TimeForm::Date);
  const auto clock = first(TimeForm::Clock);
  parts.insert(parts.end(), clock.begin(), clock.end());
  return parts;
}

std::optional<WrittenTime> time_in(const std::vector<std::string_view>& fields,
                                   const std::vector<std::size_t>& columns, DateOrder dates) {
  std::optional<WrittenTime> whole;
  for (const std::size_t column : columns) {
    const auto part =
        column < fields.size() ? read_field_time(fields[column], dates) : std::nullopt;
    if (!part) return std::nullopt;
    whole = whole ? with_clock(*whole, *part) : *part;
  }
  return whole;
}

}  // namespace signet
