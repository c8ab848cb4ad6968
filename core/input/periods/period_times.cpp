#include "core/input/periods/period_times.hpp"

#include <algorithm>
#include <string>

#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/input/table/csv_number.hpp"
#include "core/input/table/time_columns.hpp"
#include "core/input/table/time_tokens.hpp"

namespace signet {
namespace period_times_detail {

Error wrong_time(std::string_view text, const std::string& problem, std::string_view remedy) {
  return make_error(ErrorKind::Malformed, quoted_text(text) + " " + problem, remedy,
                    Cause::UnreadablePeriods);
}

/// True if a time without an offset has a word that parse_time() ignores, as in "14:05 CET".
bool names_zone(std::string_view text, const WrittenTime& time, DateOrder order) {
  if (time.has_offset) return false;
  if (text.ends_with(']') && !text.starts_with('[')) return true;
  const TimeTokenList tokens(text);
  bool is_after_clock = false;
  for (const TimeToken& token : tokens.all()) {
    is_after_clock = is_after_clock || token.is(':');
    const bool is_half_day = token.text.size() <= 2 && (token.begins("am") || token.begins("pm"));
    if (!is_after_clock || !token.is_word() || token.text.size() < 2 || is_half_day) continue;
    // The name of a month is needed for the date, and that of a zone is not.
    std::string without(text);
    without.erase(static_cast<std::size_t>(token.text.data() - text.data()), token.text.size());
    if (const auto rest = parse_time(without, order); rest && rest->has_date) return true;
  }
  return false;
}

}  // namespace period_times_detail

Result<WrittenTime> parse_period_time(std::string_view text, DateOrder order) {
  using period_times_detail::wrong_time;
  constexpr std::string_view kExample = "write it like 2026-03-04 14:05";
  const auto time = time_in({text}, {0}, order);
  // parse_time() would take the start of "A to B".
  if (!time || text.contains(" to ")) return wrong_time(text, "is not a time", kExample);
  if (!time->has_date) return wrong_time(text, "has no date", kExample);
  if (parse_number(text) && text.find_first_of("eE") != std::string_view::npos)
    return wrong_time(text, "is a rounded number", "write all digits of the Unix time");
  if (period_times_detail::names_zone(text, *time, order))
    return wrong_time(
        text, "has the name of a time zone",
        "leave that name out; only for a log in UTC, replace it by its offset, such as +01:00");
  if (time->is_ambiguous())
    return wrong_time(text, "may have the day or the month first", kExample);
  if (time->against_order)
    return wrong_time(text, "has day and month in another order than the other dates", kExample);
  return *time;
}

Result<Period> parse_period(std::string_view from, std::string_view to, DateOrder order) {
  const auto start = parse_period_time(from, order);
  if (!start) return start.error();
  Period period{{}, *start};
  if (to.empty()) return period;
  const auto end = parse_period_time(to, order);
  if (!end) return end.error();
  period.to = *end;
  if (start->has_offset != end->has_offset)
    return make_error(ErrorKind::Malformed, "only one end of the period has an offset from UTC",
                      "write both times in the same way", Cause::UnreadablePeriods);
  const std::int64_t length_ms = end->latest_utc_ms(0) - start->latest_utc_ms(0);
  if (length_ms > 0) return period;
  if (length_ms == 0)
    return make_error(ErrorKind::Malformed, "the period ends when it begins",
                      "its end is excluded, so give a time after its last row",
                      Cause::UnreadablePeriods);
  return make_error(ErrorKind::Malformed,
                    "the period ends at " + period_time_text(*end) + ", before it begins at " +
                        period_time_text(*start),
                    "correct the times; a period across midnight ends on the next day",
                    Cause::UnreadablePeriods);
}

DateOrder order_shown_by(std::string_view text) {
  const auto refutes = [text](DateOrder order) {
    const auto time = parse_time(text, order);
    return time && time->against_order;
  };
  if (refutes(DateOrder::MonthFirst)) return DateOrder::DayFirst;
  return refutes(DateOrder::DayFirst) ? DateOrder::MonthFirst : DateOrder::Unknown;
}

}  // namespace signet
