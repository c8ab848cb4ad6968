#pragma once

#include <chrono>
#include <cstdint>

namespace signet {

/// Seconds since 1970. Only for showing times to people, for tokens that expire, and for noticing a
/// sleep: the clock of a board may be wrong or jump.
inline std::int64_t unix_time() {
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  return std::chrono::duration_cast<std::chrono::seconds>(now).count();
}

}  // namespace signet
