#pragma once

#include <cstdint>

namespace signet {

/// The time that the series of a log span, and the parts of it whose rows were read or made up. It
/// is only measured for jobs with data.resample or data.row_interval.
struct TimeShares {
  std::int64_t span_ms = 0, read_ms = 0, filled_ms = 0;

  /// Steps back, and those of over a year, come from a wrong clock.
  void add_step(std::int64_t ms) {
    constexpr std::int64_t kYearMs = 365 * 86'400'000LL;
    span_ms += ms > 0 && ms < kYearMs ? ms : 0;
  }
};

}  // namespace signet
