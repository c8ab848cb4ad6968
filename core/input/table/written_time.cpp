#include "core/input/table/written_time.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <cmath>
#include <cstdlib>

#include "core/input/table/time_tokens.hpp"

namespace signet {
namespace written_time_detail {

constexpr std::int32_t kSecond = 1000, kMinute = 60 * kSecond, kHour = 60 * kMinute;
constexpr std::int64_t kDay = std::int64_t{24} * kHour;

std::optional<std::int32_t> days_of(int year, int month, int day) {
  namespace chr = std::chrono;
  const chr::year_month_day date{chr::year(year), chr::month(static_cast<unsigned>(month)),
                                 chr::day(static_cast<unsigned>(day))};
  if (!date.ok()) return std::nullopt;
  return static_cast<std::int32_t>(chr::sys_days(date).time_since_epoch().count());
}

int full_year(const TimeToken& year) {
  if (year.text.size() > 2) return year.number;
  return year.number + (year.number < 70 ? 2000 : 1900);
}

bool set_date(int year, int month, int day, WrittenTime& time) {
  const auto days = days_of(year, month, day);
  if (!days) return false;
  time.day = time.other_day = *days;
  return time.has_date = true;
}

/// Dates such as 05/06/2024, in which either number may be the day.
bool set_date(const TimeToken& first, const TimeToken& second, const TimeToken& year,
              DateOrder order, WrittenTime& time) {
  const auto european = days_of(full_year(year), second.number, first.number);
  const auto american = days_of(full_year(year), first.number, second.number);
  if (!european && !american) return false;
  const bool month_first = order == DateOrder::MonthFirst;
  time.against_order = order != DateOrder::Unknown && !(month_first ? american : european);
  time.day = (month_first ? american : european).value_or(european ? *european : *american);
  time.other_day = order == DateOrder::Unknown && american && european ? *american : time.day;
  return time.has_date = true;
}

int month_of(const TimeToken& word) {
  constexpr std::array months = {"jan", "feb", "mar", "apr", "may", "jun",
                                 "jul", "aug", "sep", "oct", "nov", "dec"};
  for (std::size_t i = 0; i < months.size(); ++i)
    if (word.begins(months[i])) return static_cast<int>(i) + 1;
  return 0;
}

bool is_weekday(const TimeToken& word) {
  constexpr std::array days = {"mon", "tue", "wed", "thu", "fri", "sat", "sun"};
  return word.is_word() && std::ranges::any_of(days, [&](const char* d) { return word.begins(d); });
}

/// 31-May-2024, May 31, 2024. `late_year` is a year after the time of day, or null.
bool read_named_date(TimeTokens tokens, const TimeToken* late_year, WrittenTime& time) {
  int month = 0;
  std::array<const TimeToken*, 2> numbers{};
  std::size_t count = 0;
  for (const TimeToken& token : tokens) {
    if (token.is_word() && month == 0) {
      month = month_of(token);
      if (month == 0) return false;
    } else if (token.is_number(1, 4) && count < numbers.size()) {
      numbers[count++] = &token;
    } else if (!token.is('-') && !token.is(',') && !token.is('.') && !token.is('/')) {
      return false;
    }
  }
  if (count == 1 && late_year != nullptr) numbers[count++] = late_year;
  if (count != 2 || month == 0) return false;
  if (numbers[0]->text.size() == 4) std::swap(numbers[0], numbers[1]);
  return set_date(full_year(*numbers[1]), month, numbers[0]->number, time);
}

bool read_date(TimeTokens tokens, DateOrder order, const TimeToken* late_year, WrittenTime& time) {
  if (!tokens.empty() && is_weekday(tokens[0])) tokens = tokens.subspan(1);
  while (!tokens.empty() && tokens[0].is(',')) tokens = tokens.subspan(1);
  if (std::ranges::any_of(tokens, &TimeToken::is_word))
    return read_named_date(tokens, late_year, time);
  if (tokens.size() == 1 && tokens[0].is_number(8, 8)) {
    const int date = tokens[0].number;
    return set_date(date / 10000, date / 100 % 100, date % 100, time);
  }
  const bool three = tokens.size() == 5 && tokens[1].text == tokens[3].text &&
                     (tokens[1].is('-') || tokens[1].is('/') || tokens[1].is('.') ||
                      (tokens[1].is(':') && tokens[0].is_number(4, 4)));
  if (!three || !tokens[2].is_number(1, 2)) return false;
  const TimeToken &first = tokens[0], &second = tokens[2], &third = tokens[4];
  if (first.is_number(4, 4) && third.is_number(1, 2))
    return set_date(first.number, second.number, third.number, time);
  if (!first.is_number(1, 2) || !(third.is_number(2, 2) || third.is_number(4, 4))) return false;
  if (order == DateOrder::YearFirst && third.is_number(2, 2) && !tokens[1].is('.'))
    return set_date(full_year(first), second.number, third.number, time);
  // Countries that separate dates by points write the day first.
  return set_date(first, second, third, tokens[1].is('.') ? DateOrder::DayFirst : order, time);
}

/// Milliseconds of a fraction such as that of 12:00:00.5.
std::int32_t fraction_ms(std::string_view digits) {
  std::int32_t value = 0, place = 100;
  for (const char c : digits.substr(0, 3)) {
    value += place * (c - '0');
    place /= 10;
  }
  return value;
}

bool set_clock(int hour, int minute, int second, WrittenTime& time) {
  if (hour > 24 || minute > 59 || second > 60) return false;
  time.clock_ms = hour * kHour + minute * kMinute + second * kSecond;
  return time.has_clock = true;
}

bool is_utc(const TimeToken& zone) {
  return zone.text == "Z" || zone.text == "z" || zone.begins("utc") || zone.begins("gmt");
}

/// +02:00, +0200, +02
bool read_offset(TimeTokens& rest, WrittenTime& time) {
  if (rest.size() < 2 || !(rest[0].is('+') || rest[0].is('-'))) return true;
  const TimeToken& hours = rest[1];
  const bool parted = rest.size() >= 4 && rest[2].is(':') && rest[3].is_number(2, 2);
  if (!hours.is_number(1, 2) && !hours.is_number(4, 4)) return false;
  const int minutes = hours.text.size() == 4 ? hours.number / 100 * 60 + hours.number % 100
                                             : hours.number * 60 + (parted ? rest[3].number : 0);
  time.offset_ms = (rest[0].is('-') ? -1 : 1) * minutes * kMinute;
  time.has_offset = true;
  rest = rest.subspan(parted ? 4 : 2);
  return true;
}

/// The number of tokens of AM or p.m. at the start; 0 if there is none.
std::size_t length_of_half_day(TimeTokens tokens) {
  if (tokens.empty() || !(tokens[0].begins("a") || tokens[0].begins("p"))) return 0;
  if (tokens[0].begins("am") || tokens[0].begins("pm")) return 1;
  return tokens.size() > 3 && tokens[1].is('.') && tokens[2].begins("m") && tokens[3].is('.') ? 4
                                                                                              : 0;
}

/// True for the letter of 3:00a or 3:00p. After another hour, it is a military time zone.
bool is_half_day_letter(int hour, TimeTokens tokens) {
  return hour >= 1 && hour <= 12 && !tokens.empty() && tokens[0].text.size() == 1 &&
         (tokens[0].begins("a") || tokens[0].begins("p"));
}

/// 11 PM, 12:30 or 12:30:15.5, with an optional suffix. `rest` gets the remaining tokens.
bool read_clock(TimeTokens tokens, TimeTokens& rest, WrittenTime& time) {
  const bool has_minutes = !tokens[1].is_word();
  std::size_t next = has_minutes ? 3 : 1;
  int second = 0;
  const auto has = [&](std::size_t count) { return tokens.size() >= next + count; };
  if (has_minutes && has(2) && tokens[next].text == tokens[1].text &&
      tokens[next + 1].is_number(1, 2)) {
    second = tokens[next + 1].number;
    next += 2;
  }
  if (!set_clock(tokens[0].number, has_minutes ? tokens[2].number : 0, second, time)) return false;
  if (has(2) &&
      (tokens[next].is('.') || tokens[next].is(',') ||
       (tokens[next].is(':') && tokens[next + 1].is_number(3, 6))) &&
      tokens[next + 1].is_digits()) {
    time.clock_ms += fraction_ms(tokens[next + 1].text);
    next += 2;
  }
  std::size_t length = length_of_half_day(tokens.subspan(next));
  // Without minutes, a letter may be a unit, as in 5 A.
  if (length == 0 && has_minutes && is_half_day_letter(tokens[0].number, tokens.subspan(next)))
    length = 1;
  if (length > 0) {
    const int hour = tokens[0].number, meant = hour % 12 + (tokens[next].begins("p") ? 12 : 0);
    if (hour != meant && (hour < 1 || hour > 12)) return false;  // Some scripts write 23:00 PM.
    time.clock_ms += (meant - hour) * kHour;
    next += length;
  }
  rest = tokens.subspan(next);
  if (!read_offset(rest, time)) return false;
  if (rest.empty() || !rest[0].is_word() || (rest.size() > 2 && month_of(rest[0]) > 0)) return true;
  // JavaScript writes local times with GMT+0100, SolarEdge with CET+0100, and mosquitto_sub 2.0
  // with Z+0100.
  const bool offset_may_follow =
      !time.has_offset && (is_utc(rest[0]) || (rest.size() > 2 && rest[2].is_number(4, 4)));
  time.has_offset = time.has_offset || is_utc(rest[0]);
  rest = rest.subspan(1);  // ignores the name of a time zone
  return !offset_may_follow || read_offset(rest, time);
}

/// 20240531T120000Z, 20240531-1200, 20240531 120000, 2024-05-31_120000
bool read_compact(TimeTokens tokens, WrittenTime& time) {
  const std::size_t date = tokens.size() > 5 && tokens[0].is_number(4, 4) ? 5 : 1;
  if (tokens.size() <= date) return false;
  const TimeToken& mark = tokens[date];
  // After a date with dashes, -0500 is an offset.
  const std::size_t at =
      date + (mark.begins("t") || mark.is('_') || (date == 1 && mark.is('-')) ? 1 : 0);
  if (at == tokens.size() || !(tokens[at].is_number(4, 4) || tokens[at].is_number(6, 6)))
    return false;
  const int clock = tokens[at].number * (tokens[at].text.size() == 4 ? 100 : 1);
  TimeTokens rest = tokens.subspan(at + 1);
  return read_date(tokens.first(date), DateOrder::Unknown, nullptr, time) &&
         set_clock(clock / 10000, clock / 100 % 100, clock % 100, time) &&
         read_offset(rest, time) && (rest.empty() || (time.has_offset = is_utc(rest[0])));
}

/// 20240531120000 and 202405311200. Ten digits are also a Unix time, so they need the order.
bool read_digits(std::string_view text, DateOrder order, WrittenTime& time) {
  if (!(text.size() == 14 || text.size() == 12 ||
        (text.size() == 10 && order == DateOrder::YearFirst)) ||
      !(text.starts_with("19") || text.starts_with("20")))
    return false;
  const auto two = [&](std::size_t at) {
    return at < text.size() ? 10 * (text[at] - '0') + text[at + 1] - '0' : 0;
  };
  return set_date(100 * two(0) + two(2), two(4), two(6), time) &&
         set_clock(two(8), two(10), two(12), time);
}

/// The place of the hour; tokens.size() if there is none. Beside a date, minutes may have one
/// digit, and after one, dashes or points may stand for the colons, as in the names of files.
std::size_t find_clock(TimeTokens tokens) {
  constexpr std::size_t kOfDate = 5;
  // Cameras write 2024:05:31.
  const std::size_t first =
      tokens.size() >= kOfDate && tokens[0].is_number(4, 4) && tokens[1].is(':') ? kOfDate : 0;
  for (const std::string_view marks : {":", "-._"})
    for (std::size_t at = marks == ":" ? first : kOfDate; at + 2 < tokens.size(); ++at)
      if (tokens[at].is_number(1, 2) && std::ranges::count(marks, tokens[at + 1].text[0]) > 0 &&
          tokens[at + 2].is_number(marks == ":" && tokens.size() >= kOfDate + 3 ? 1 : 2, 2))
        return at;
  for (std::size_t at = 1; at + 1 < tokens.size(); ++at)
    if (tokens[at].is_number(1, 2) && length_of_half_day(tokens.subspan(at + 1)) > 0) return at;
  return tokens.size();
}

/// 18.00.00, as written in Italy. Not a date, because there is no month 0.
bool read_pointed_clock(TimeTokens tokens, WrittenTime& time) {
  return tokens.size() == 5 && tokens[1].is('.') && tokens[3].is('.') &&
         tokens[0].is_number(2, 2) && tokens[2].is_number(2, 2) && tokens[4].is_number(2, 2) &&
         set_clock(tokens[0].number, tokens[2].number, tokens[4].number, time);
}

bool read_time(TimeTokens tokens, DateOrder order, WrittenTime& time) {
  if (tokens.size() == 1 && tokens[0].is_digits() && read_digits(tokens[0].text, order, time))
    return true;
  if (read_compact(tokens, time)) return true;
  time = {};
  const std::size_t clock = find_clock(tokens);
  if (clock == tokens.size())
    return read_date(tokens, order, nullptr, time) || read_pointed_clock(tokens, time);
  TimeTokens date = tokens.first(clock), rest;
  if (!read_clock(tokens.subspan(clock), rest, time)) return false;
  while (!date.empty() && (date.back().is(',') || date.back().is('-') || date.back().is('_') ||
                           date.back().is('T') || date.back().is('t') || date.back().text == "at"))
    date = date.first(date.size() - 1);
  if (clock == 0 && rest.size() > 1) return read_date(rest, order, nullptr, time);
  if (clock > 0 && date.empty() && tokens[0].is('-')) return false;  // a negative duration
  const TimeToken* late_year = rest.size() == 1 && rest[0].is_number(4, 4) ? rest.data() : nullptr;
  if (!rest.empty() && late_year == nullptr) return false;
  return date.empty() ? late_year == nullptr : read_date(date, order, late_year, time);
}

/// -1 unless both characters are digits.
inline int two_digits(std::string_view text, std::size_t at) {
  const auto tens = static_cast<unsigned>(text[at] - '0');
  const auto ones = static_cast<unsigned>(text[at + 1] - '0');
  return std::max(tens, ones) <= 9 ? static_cast<int>(10 * tens + ones) : -1;
}

/// 2024-05-31T12:00:00 or 2024-05-31 12:00:00, with an optional fraction and Z, or 2024-05-31
/// 12:00. Most logs have this form, whose parts stand at fixed places, so that they need no tokens.
std::optional<WrittenTime> read_iso(std::string_view text) {
  const bool has_seconds = text.size() != 16;
  const std::size_t length = has_seconds ? 19 : 16;
  if (text.size() < length || text[4] != '-' || text[7] != '-' ||
      (text[10] != 'T' && text[10] != ' ') || text[13] != ':' || (has_seconds && text[16] != ':'))
    return std::nullopt;
  const int century = two_digits(text, 0), year = two_digits(text, 2);
  const int month = two_digits(text, 5), day = two_digits(text, 8), hour = two_digits(text, 11);
  const int minute = two_digits(text, 14), second = has_seconds ? two_digits(text, 17) : 0;
  if (std::min({century, year, month, day, hour, minute, second}) < 0) return std::nullopt;
  WrittenTime time{.has_offset = text.ends_with('Z')};
  std::string_view fraction = text.substr(length);
  if (time.has_offset && !fraction.empty()) fraction.remove_suffix(1);
  if (fraction.size() > 1 && fraction[0] == '.') {
    fraction.remove_prefix(1);
    if (std::ranges::any_of(fraction, [](char c) { return c < '0' || c > '9'; }))
      return std::nullopt;
  } else if (!fraction.empty()) {
    return std::nullopt;
  }
  if (!set_date(100 * century + year, month, day, time) || !set_clock(hour, minute, second, time))
    return std::nullopt;
  time.clock_ms += fraction_ms(fraction);
  return time;
}

std::int64_t moment(std::int32_t day, const WrittenTime& time) {
  return day * kDay + time.clock_ms - time.offset_ms;
}

/// Appends `before`, unless it is 0, and the number with leading zeros.
void append_padded(std::string& text, char before, int number, std::ptrdiff_t digits = 2) {
  if (before != 0) text += before;
  std::array<char, 12> own{};
  const char* const end = std::to_chars(own.data(), own.data() + own.size(), number).ptr;
  for (std::ptrdiff_t size = end - own.data(); size < digits; ++size) text += '0';
  for (const char* at = own.data(); at != end; ++at) text += *at;
}

void append_hours_and_minutes(std::string& text, char before, std::int32_t ms) {
  append_padded(text, before, ms / kHour);
  append_padded(text, ':', ms % kHour / kMinute);
}

}  // namespace written_time_detail

std::optional<WrittenTime> parse_time(std::string_view text, DateOrder order) {
  constexpr std::size_t length_max = 48;
  if (text.size() <= length_max)
    if (const auto time = written_time_detail::read_iso(text)) return time;
  text = text.substr(0, text.find(" to "));  // A period has the time of its start.
  // Brackets enclose a time or, in Java, the name of the zone after it.
  if (text.ends_with(']'))
    text = text[0] == '[' ? text.substr(1, text.size() - 2) : text.substr(0, text.find('['));
  // JavaScript appends the name of the time zone, in the user's language.
  if (text.ends_with(')') && text.find("GMT") < text.find(" ("))
    text = text.substr(0, text.find(" ("));
  if (text.size() < 4 || text.size() > length_max) return std::nullopt;
  const TimeTokenList tokens(text);
  WrittenTime time;
  if (!tokens.valid() || !written_time_detail::read_time(tokens.all(), order, time))
    return std::nullopt;
  return time;
}

std::optional<WrittenTime> unix_time(double number) {
  constexpr double first = 946684800, last = 4102444800;  // the years 2000 and 2100
  for (const double unit : {1.0, 1e3, 1e6, 1e9}) {
    const double seconds = number / unit;
    if (!(seconds >= first && seconds < last)) continue;
    const auto ms = static_cast<std::int64_t>(std::floor(seconds * 1000));
    WrittenTime time;
    time.day = time.other_day = static_cast<std::int32_t>(ms / written_time_detail::kDay);
    time.clock_ms = static_cast<std::int32_t>(ms % written_time_detail::kDay);
    time.has_date = time.has_clock = time.has_offset = true;
    return time;
  }
  return std::nullopt;
}

std::optional<std::int64_t> time_between(const WrittenTime& before, const WrittenTime& after) {
  using written_time_detail::kDay;
  using written_time_detail::moment;
  if (!before.has_date || !after.has_date) {
    const std::int64_t passed = std::int64_t{after.clock_ms} - before.clock_ms;
    return passed < 0 ? passed + kDay : passed;
  }
  const std::int64_t passed = moment(after.day, after) - moment(before.day, before);
  const std::int64_t other = moment(after.other_day, after) - moment(before.other_day, before);
  const auto [less, more] = std::minmax(passed, other);
  if (more < 0) return std::nullopt;
  return less < 0 ? more : less;
}

std::int64_t WrittenTime::latest_utc_ms(std::int32_t local_offset_ms) const {
  return written_time_detail::moment(std::max(day, other_day), *this) -
         (has_offset ? 0 : local_offset_ms);
}

WrittenTime time_after(const WrittenTime& time, std::int64_t ms) {
  using written_time_detail::kDay;
  const std::int64_t clock = time.clock_ms + ms, rest = (clock % kDay + kDay) % kDay;
  const auto days = static_cast<std::int32_t>(time.has_date ? (clock - rest) / kDay : 0);
  WrittenTime later = time;
  later.day += days;
  later.other_day += days;
  later.clock_ms = static_cast<std::int32_t>(rest);
  later.has_clock = time.has_clock || rest != 0;
  return later;
}

std::string iso_text(const WrittenTime& time) {
  using namespace written_time_detail;
  const WrittenTime shown = time_after(time, 0);  // 24:00 is the next day
  const std::chrono::year_month_day date{std::chrono::sys_days(std::chrono::days(shown.day))};
  std::string text;
  if (shown.has_date) {
    append_padded(text, 0, int{date.year()}, 4);
    append_padded(text, '-', static_cast<int>(unsigned{date.month()}));
    append_padded(text, '-', static_cast<int>(unsigned{date.day()}));
  }
  if (!shown.has_clock) return text;
  append_hours_and_minutes(text, shown.has_date ? 'T' : '\0', shown.clock_ms);
  append_padded(text, ':', shown.clock_ms % kMinute / kSecond);
  if (shown.clock_ms % kSecond != 0) append_padded(text, '.', shown.clock_ms % kSecond, 3);
  if (!shown.has_offset) return text;
  if (shown.offset_ms == 0) return std::move(text) + "Z";
  append_hours_and_minutes(text, shown.offset_ms < 0 ? '-' : '+', std::abs(shown.offset_ms));
  return text;
}

WrittenTime with_clock(const WrittenTime& date, const WrittenTime& clock) {
  WrittenTime time = date;
  time.clock_ms = clock.clock_ms;
  time.offset_ms = clock.offset_ms;
  time.has_clock = clock.has_clock;
  time.has_offset = clock.has_offset;
  return time;
}

}  // namespace signet
