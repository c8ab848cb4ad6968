#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "core/data/settings/spec.hpp"

namespace signet {

/// A time as written in a table: date and wall clock of the writer.
struct WrittenTime {
  std::int32_t day = 0;        ///< since 1970-01-01; 0 without a date
  std::int32_t other_day = 0;  ///< the same with the month first; differs if ambiguous
  std::int32_t clock_ms = 0;   ///< since midnight, as written
  std::int32_t offset_ms = 0;  ///< offset of the wall clock from UTC; 0 if it is not written
  bool has_date = false, has_clock = false;
  bool has_offset = false;     ///< there is an offset or "Z"
  bool against_order = false;  ///< the date is only valid in another order than the given one

  bool is_ambiguous() const { return day != other_day; }
  /// Since 1970; the later reading of an ambiguous date. A time without an offset is local.
  std::int64_t latest_utc_ms(std::int32_t local_offset_ms) const;
  /// 0 is Monday.
  int weekday() const { return static_cast<int>(((day + 3) % 7 + 7) % 7); }
};

/// Parses dates and times in common formats: ISO 8601 (2024-05-31T12:00:00.5+02:00,
/// 20240531T100000Z), 31.5.2024 12:00, 31/05/24, 5/31/2024 12:30 PM, 31-May-2024, May 31, 2024,
/// Fri, 31 May 2024 12:00:00 GMT, Fri May 31 2024 14:00:00 GMT+0200 (CEST), the forms of scripts
/// (12:00:00 31/05/2024, 2024/5/31 12:0:0, 2024-05-31_12-00-00, 20240531120000, [2024-05-31
/// 12:00:00,123], 2024:05:31 12:00:00, May 31, 2024 at 2 p.m.), and times of day. `order`
/// determines the day of 05/06/2024. None for other texts.
std::optional<WrittenTime> parse_time(std::string_view text, DateOrder order = DateOrder::Unknown);

/// Converts a number of seconds, milliseconds, microseconds or nanoseconds since 1970 (UTC). None
/// outside the years 2000 to 2099.
std::optional<WrittenTime> unix_time(double number);

/// Milliseconds between two times; none if the second one is earlier. If a date is ambiguous, the
/// shorter time is used. Times without a date may pass midnight.
std::optional<std::int64_t> time_between(const WrittenTime& before, const WrittenTime& after);

/// `time` plus `ms`, with the same offset from UTC.
WrittenTime time_after(const WrittenTime& time, std::int64_t ms);

/// ISO 8601 with the parts that were written, such as 2024-05-31T12:00:00+02:00. An ambiguous date
/// is read with the day first.
std::string iso_text(const WrittenTime& time);

/// Combines the date of one column with the time of another.
WrittenTime with_clock(const WrittenTime& date, const WrittenTime& clock);

}  // namespace signet
