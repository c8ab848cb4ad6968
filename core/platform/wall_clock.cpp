#include "core/platform/wall_clock.hpp"

#include <chrono>
#include <ctime>

namespace signet {

WallClock wall_clock() {
  constexpr std::int32_t ms = 1000;
  const auto now = std::chrono::system_clock::now();
  const std::time_t seconds = std::chrono::system_clock::to_time_t(now);
  std::tm local{};
  ::localtime_r(&seconds, &local);
  return {std::chrono::duration_cast<std::chrono::milliseconds>(now.time_since_epoch()).count(),
          static_cast<std::int32_t>(local.tm_gmtoff) * ms};
}

}  // namespace signet
