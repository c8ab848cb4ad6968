#pragma once

#include <cstdint>

namespace signet {

struct WallClock {
  std::int64_t utc_ms = 0;     ///< since 1970
  std::int32_t offset_ms = 0;  ///< of local time from UTC
};

/// Date and time of the board, for comparison with those in its data. May be wrong, because boards
/// without a battery start at any time.
WallClock wall_clock();

/// The offset of local time from UTC at that moment.
std::int32_t zone_offset_ms(std::int64_t utc_ms);

}  // namespace signet
