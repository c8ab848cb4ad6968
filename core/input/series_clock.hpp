#pragma once

#include <cstdint>
#include <optional>

#include "core/input/table/written_time.hpp"

namespace signet {

/// Puts the rows of a series on one time axis, also if they have no dates, or ambiguous ones.
class SeriesClock {
 public:
  static bool is_dated(const WrittenTime& time) { return time.has_date && !time.is_ambiguous(); }

  /// Clocks change by an hour early on a Sunday in spring and in autumn.
  static bool may_change_at(const WrittenTime& time) {
    if (time.has_offset || time.weekday() != 6 || time.clock_ms > 4 * 3'600'000) return false;
    const std::string month = iso_text(time).substr(5, 2);
    return month == "03" || month == "04" || month == "10" || month == "11";
  }

  /// Takes the time of the next row. Returns it in milliseconds: since 1970 if it is dated.
  std::optional<std::int64_t> advance(const std::optional<WrittenTime>& time) {
    if (!time) return std::nullopt;
    if (is_dated(*time)) {
      ms_ = time->latest_utc_ms(0);
    } else if (last_) {
      ms_ += time_between(*last_, *time).value_or(0);
    }
    last_ = time;
    return ms_;
  }

 private:
  std::int64_t ms_ = 0;
  std::optional<WrittenTime> last_;
};

}  // namespace signet
