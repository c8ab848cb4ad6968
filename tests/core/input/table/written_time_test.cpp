#include "core/input/table/written_time.hpp"

#include <algorithm>
#include <string>
#include <vector>

#include "tests/support/catch.hpp"

namespace signet {
namespace written_time_test {

constexpr std::int32_t kSecond = 1000, kMinute = 60 * kSecond, kHour = 60 * kMinute;
constexpr std::int32_t kDay = 19874;  // 2024-05-31, a Friday

WrittenTime require_time(const std::string& text, DateOrder order = DateOrder::Unknown) {
  INFO(text);
  const auto time = parse_time(text, order);
  REQUIRE(time);
  return *time;
}

std::vector<int> parts_of(const std::optional<WrittenTime>& time) {
  if (!time) return {};
  std::vector parts{time->day, time->other_day, time->clock_ms, time->offset_ms};
  for (const bool part : {time->has_date, time->has_clock, time->has_offset, time->against_order})
    parts.push_back(part ? 1 : 0);
  return parts;
}

TEST_CASE("a time in the form of ISO 8601 is read like the same one in brackets",
          "[core][data][time]") {
  const std::string spoilers = "0369 -:.,TZ+x";
  std::size_t valid = 0;
  for (const std::string whole :
       {"2024-02-29T23:59:60", "1999-12-31 24:00:00Z", "2024-05-31T14:05:07.5", "2024-05-31 14:05",
        "2024-12-31T23:59", "2024-05-31 14:05:07.123456789Z"})
    for (std::size_t at = 0; at < whole.size(); ++at)
      for (const char spoiler : spoilers)
        for (const std::size_t length : {whole.size(), std::max<std::size_t>(at + 1, 19)}) {
          std::string text = whole.substr(0, length);
          text[at] = spoiler;
          INFO(text);
          const auto time = parse_time(text);
          CHECK(parts_of(time) == parts_of(parse_time("[" + text + "]")));
          valid += time ? 1 : 0;
        }
  CHECK(valid > 400);
}

TEST_CASE("one moment is read in the forms in which people and programs write it",
          "[core][data][time]") {
  for (const char* text : {"2024-05-31 14:05:00",
                           "2024-05-31T14:05:00Z",
                           "2024-05-31T14:05:00.000+02:00",
                           "20240531T140500Z",
                           "2024/05/31 14:05",
                           "31.05.2024 14:05",
                           "31.5.24, 14:05:00",
                           "31/05/2024 14:05",
                           "5/31/2024 2:05 PM",
                           "05/31/24 02:05:00pm",
                           "31-May-2024 14:05:00",
                           "May 31, 2024 2:05 PM",
                           "Fri, 31 May 2024 14:05:00 GMT",
                           "Fri May 31 14:05:00 2024",
                           "2024-05-31 14:05:00 CEST",
                           "2024-05-31_14:05:00",
                           "[2024-05-31 14:05:00,000]",
                           "2024:05:31 14:05:00",
                           "May 31, 2024 at 02:05PM",
                           "2024-05-31 2:05 p. m.",
                           "2024-05-31 14:05:00 PM",
                           "2024-05-31 14:05:00:000",
                           "2024-05-31T14:05+02:00[Europe/Berlin]"}) {
    const WrittenTime time = require_time(text);
    CHECK(time.day == kDay);
    CHECK_FALSE(time.is_ambiguous());
    CHECK(time.clock_ms == 14 * kHour + 5 * kMinute);
    CHECK(time.weekday() == 4);
    CHECK(time.has_date);
    CHECK(time.has_clock);
  }
}

TEST_CASE("midnight and noon are 12 AM and 12 PM", "[core][data][time]") {
  CHECK(require_time("5/31/2024 12:30 AM").clock_ms == 30 * kMinute);
  CHECK(require_time("5/31/2024 12:30 PM").clock_ms == 12 * kHour + 30 * kMinute);
}

TEST_CASE("one letter after the minutes is the half of the day", "[core][data][time]") {
  CHECK(require_time("12:30a").clock_ms == 30 * kMinute);
  CHECK(require_time("12:30p").clock_ms == 12 * kHour + 30 * kMinute);
  CHECK(require_time("5/31/24 3:00p").clock_ms == 15 * kHour);
  CHECK(require_time("5/31/24 3:00:00 P").clock_ms == 15 * kHour);
  CHECK(require_time("5/31/24 3:00 PST").clock_ms == 3 * kHour);
  CHECK(require_time("5/31/24 15:00A").clock_ms == 15 * kHour);
  CHECK_FALSE(parse_time("5/31/24 5 A"));
}

TEST_CASE("texts that are not times are refused", "[core][data][time]") {
  for (const char* text :
       {"", "12.5", "-200", "1.2.3", "192.168.1.10", "2024-13-41", "2024-02-30", "hello", "1,234.5",
        "99:99", "12:60", "1717156800", "Maybe 12", "2024-05-31 14:05 AM", "2024-05-31 0:05 PM",
        "11 PM", "[1, 2]", "2024-05-31 12:00:00 and 7 more"}) {
    INFO(text);
    CHECK_FALSE(parse_time(text));
  }
}

TEST_CASE("an ambiguous date is refused unless the job defines the order", "[core][data][time]") {
  const WrittenTime time = require_time("05/06/2024");
  CHECK(time.is_ambiguous());
  CHECK(require_time("05/06/2024", DateOrder::DayFirst).day == kDay + 5);
  CHECK(require_time("05/06/2024", DateOrder::MonthFirst).day == kDay - 25);
  CHECK_FALSE(require_time("05.06.2024").is_ambiguous());
  CHECK_FALSE(require_time("05/05/2024").is_ambiguous());
}

TEST_CASE("numbers since 1970 are times in four units", "[core][data][time]") {
  for (const double number : {1717156800.0, 1717156800000.0, 1717156800000000.0, 1717156800e9}) {
    const auto time = unix_time(number);
    REQUIRE(time);
    CHECK(time->day == kDay);
    CHECK(time->clock_ms == 12 * kHour);
  }
  CHECK_FALSE(unix_time(101325));
  CHECK_FALSE(unix_time(-1));
}

TEST_CASE("the time between two moments knows offsets, midnight and both readings of a date",
          "[core][data][time]") {
  const auto between = [](const char* before, const char* after) {
    return time_between(require_time(before), require_time(after));
  };
  CHECK(between("2024-05-31 23:59:59", "2024-06-01 00:00:01") == 2 * kSecond);
  CHECK(between("2024-05-31T14:00:00+02:00", "2024-05-31T12:00:05Z") == 5 * kSecond);
  CHECK(between("01/02/2024 23:59", "02/02/2024 00:00") == kMinute);  // the first of February
  CHECK(between("01/02/2024 23:59", "01/03/2024 00:00") == kMinute);  // or the second of January
  CHECK(between("23:59:59", "00:00:01") == 2 * kSecond);
  CHECK_FALSE(between("2024-05-31 12:00:01", "2024-05-31 12:00:00"));
}

}  // namespace written_time_test
}  // namespace signet
