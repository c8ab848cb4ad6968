#include "core/input/table/time_columns.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <tuple>

#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"
#include "core/input/table/csv_number.hpp"

namespace signet {
namespace {

std::optional<WrittenTime> read_field_time(std::string_view text, DateOrder dates) {
  if (const auto time = parse_time(text, dates)) return time;
  const auto number = parse_number(text);
  return number ? unix_time(*number) : std::nullopt;
}

/// The most frequent form of the unit that more than half of the values have, with any prefix; ""
/// if there is none.
std::string usual_unit(const std::vector<std::string_view>& cells) {
  std::map<std::string_view, std::size_t> counts, with_any_prefix;
  std::size_t values = 0, most = 0;
  for (const std::string_view cell : cells) {
    values += is_missing(cell) ? 0 : 1;
    if (const auto quantity = split_unit(cell)) ++counts[quantity->unit];
  }
  for (const auto& [unit, count] : counts) with_any_prefix[base_unit(unit)] += count;
  std::string usual;
  for (const auto& [unit, count] : counts) {
    if (2 * with_any_prefix[base_unit(unit)] <= values || count <= most) continue;
    usual = unit;
    most = count;
  }
  return usual;
}

/// The best candidate with these parts; null if there is none.
const TimeCandidate* best_time_column(const std::vector<TimeCandidate>& candidates, bool date,
                                      bool clock, std::optional<std::size_t>& other) {
  const auto rank = [](const TimeCandidate& each) {
    return std::tuple(each.content.varies, !each.ignored, each.content.named_time);
  };
  std::vector<const TimeCandidate*> found;
  for (const TimeCandidate& each : candidates)
    if (each.content.has_date == date && each.content.has_clock == clock) found.push_back(&each);
  if (found.empty()) return nullptr;
  const TimeCandidate* best =
      *std::ranges::max_element(found, {}, [&](auto* each) { return rank(*each); });
  for (const TimeCandidate* each : found)
    if (each != best && each->content.varies == best->content.varies &&
        each->ignored == best->ignored)
      other = each->column;
  return best;
}

}  // namespace

bool names_time(const std::string& name) {
  constexpr std::array parts = {"time", "date", "stamp", "epoch", "unix", "zeit", "datum", "fecha"};
  const std::string lower = lower_case(name);
  return lower == "t" || lower == "ts" || lower == "utc" || lower.ends_with("_ts") ||
         std::ranges::any_of(parts, [&](const char* part) { return lower.contains(part); });
}

bool names_time_of_day(const std::string& name) {
  constexpr std::array parts = {"time", "hour", "clock", "hhmm", "zeit", "stunde", "hora", "heure"};
  const std::string lower = lower_case(name);
  return lower == "hr" || lower == "hh" || lower == "h" ||
         std::ranges::any_of(parts, [&](const char* part) {
           return lower.starts_with(part) || lower.ends_with(part);
         });
}

ColumnContent column_content(const std::string& name, const std::vector<std::string_view>& cells,
                             DateOrder dates) {
  constexpr std::size_t enough_numbers = 8;
  ColumnContent content{.named_time = names_time(name)};
  std::size_t numbers = 0, times = 0, unix_times = 0, words = 0, last_unix_times = 0;
  std::string_view first;
  for (const std::string_view cell : cells) {
    if (is_missing(cell)) continue;
    const bool is_number = parse_number(cell).has_value();
    const auto time =
        is_number && !content.named_time ? std::nullopt : read_field_time(cell, dates);
    ++(is_number ? (time ? unix_times : numbers) : (time || looks_like_time(cell) ? times : words));
    if (is_number) last_unix_times = time ? last_unix_times + 1 : 0;
    if (!content.named_time && numbers >= enough_numbers && numbers > words + times) break;
    if (!time) continue;
    if (first.empty()) first = cell;
    content.varies = content.varies || cell != first;
    content.has_date = content.has_date || time->has_date;
    content.has_clock = content.has_clock || time->has_clock;
  }
  if (unix_times > numbers + times || (unix_times > 2 && last_unix_times == unix_times)) {
    content.kind = CellKind::UnixTimes;
  } else if (times > numbers && times >= words) {
    content.kind = CellKind::Times;
  } else {
    content.kind = words > 4 * numbers ? CellKind::Words
                   : numbers > 0       ? CellKind::Numbers
                                       : CellKind::Empty;
    content.has_date = content.has_clock = false;
    if (words > numbers) content.unit = usual_unit(cells);
    if (!content.unit.empty()) content.kind = CellKind::Numbers;
  }
  return content;
}

TimeChoice choose_time_columns(const std::vector<TimeCandidate>& candidates) {
  TimeChoice whole, parts;
  bool parts_vary = false;
  for (const bool date : {true, false})
    if (const TimeCandidate* part = best_time_column(candidates, date, !date, parts.other)) {
      parts.columns.push_back(part->column);
      parts_vary = parts_vary || part->content.varies;
    }
  const TimeCandidate* both = best_time_column(candidates, true, true, whole.other);
  if (both != nullptr && (both->content.varies || !parts_vary))
    return {{both->column}, whole.other};
  for (const TimeCandidate& each : candidates) {
    if (!parts.columns.empty() || !each.content.named_time) continue;
    if (each.content.kind == CellKind::Empty) return {{each.column}, {}};
    if (each.ignored || each.content.kind == CellKind::Words) parts.other = each.column;
  }
  return parts;
}

std::optional<WrittenTime> time_in(const std::vector<std::string_view>& fields,
                                   const std::vector<std::size_t>& columns, DateOrder dates) {
  std::optional<WrittenTime> whole;
  for (const std::size_t column : columns) {
    const auto part =
        column < fields.size() ? read_field_time(fields[column], dates) : std::nullopt;
    if (!part) return std::nullopt;
    whole = !whole            ? *part
            : whole->has_date ? with_clock(*whole, *part)
                              : with_clock(*part, *whole);
  }
  return whole;
}

Error ambiguous_date(std::string_view cell) {
  return make_error(ErrorKind::Malformed,
                    quoted_text(cell) + ": the order of day and month is ambiguous",
                    R"(set it in the job: data.dates = "day_first" or "month_first")");
}

Error date_against_order(std::string_view cell) {
  return make_error(
      ErrorKind::Malformed,
      quoted_text(cell) + " does not have the order of day and month that data.dates specifies",
      "correct data.dates in the job, or write dates as 2024-05-31");
}

}  // namespace signet
