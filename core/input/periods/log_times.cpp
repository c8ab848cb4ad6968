#include "core/input/periods/log_times.hpp"

#include "core/input/periods/period.hpp"

namespace signet {
namespace log_times_detail {

constexpr std::int32_t kMsPerMinute = 60'000;

}  // namespace log_times_detail

LogTime log_time(const WrittenTime& time) {
  LogTime result{time.day * kMsPerDay + time.clock_ms};
  if (time.has_offset)
    result.offset_min = static_cast<std::int16_t>(time.offset_ms / log_times_detail::kMsPerMinute);
  return result;
}

WrittenTime written_time(const LogTime& time) {
  const WrittenTime epoch{.offset_ms = time.offset_min.value_or(0) * log_times_detail::kMsPerMinute,
                          .has_date = true,
                          .has_clock = true,
                          .has_offset = time.offset_min.has_value()};
  return time_after(epoch, time.clock_ms);
}

std::string log_time_text(const LogTime& time) {
  return period_time_text(written_time(time));
}

}  // namespace signet
