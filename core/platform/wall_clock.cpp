#include "core/platform/wall_clock.hpp"

#include <chrono>
#include <ctime>

namespace signet {

std::int32_t zone_offset_ms(std::int64_t utc_ms) {
  constexpr std::int32_t ms = 1000;
  const auto seconds = static_cast<std::time_t>(utc_ms / ms);
  std::tm local{};
  ::localtime_r(&seconds, &local);
  return static_cast<std::int32_t>(local.tm_gmtoff) * ms;
}

WallClock wall_clock() {
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  const std::int64_t utc_ms = std::chrono::duration_cast<std::chrono::milliseconds>(now).count();
  return {utc_ms, zone_offset_ms(utc_ms)};
}

}  // namespace signet
