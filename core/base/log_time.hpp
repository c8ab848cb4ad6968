#pragma once

#include <cstdint>
#include <optional>

namespace signet {

/// A date and time by the clock of a log, in the form in which messages carry it.
struct LogTime {
  std::int64_t clock_ms = 0;                    ///< since 1970, as written
  std::optional<std::int16_t> offset_min = {};  ///< from UTC; none: the log does not state it

  /// A time without an offset counts as UTC.
  std::int64_t utc_ms() const { return clock_ms - std::int64_t{offset_min.value_or(0)} * 60'000; }
  /// True for the years 1 to 9999, and offsets of less than a day.
  bool is_valid() const {
    constexpr std::int64_t kFirstMs = -62'135'596'800'000, kEndMs = 253'402'300'800'000;
    constexpr int kDayMin = 24 * 60;
    const int offset = offset_min.value_or(0);
    return clock_ms >= kFirstMs && clock_ms < kEndMs && offset > -kDayMin && offset < kDayMin;
  }
  bool operator==(const LogTime&) const = default;
};

/// Negative if `end` is earlier. Times with offsets are compared as instants, and all others by
/// their clocks as written.
inline std::int64_t ms_between(const LogTime& start, const LogTime& end) {
  return start.offset_min && end.offset_min ? end.utc_ms() - start.utc_ms()
                                            : end.clock_ms - start.clock_ms;
}

}  // namespace signet
