#pragma once

#include <cstdint>
#include <string>

#include "core/base/bytes.hpp"
#include "core/input/load.hpp"

namespace signet {

/// Wall clock of the machine, for comparison with the times in a table.
struct WallClock {
  std::int64_t utc_ms = 0;     ///< since 1970
  std::int32_t offset_ms = 0;  ///< offset of local time from UTC
};

/// Removes the lines before the first one that is younger than `age_ms`, and, with `unfinished`, an
/// incomplete last line. Times without an offset from UTC are local. A table without times only
/// loses an incomplete last line.
Bytes recent_lines(const DataSpec& spec, Bytes table, const std::string& file, const WallClock& now,
                   std::int64_t age_ms, bool unfinished);

/// True if there are lines below the header.
bool has_rows(ByteView table);

}  // namespace signet
