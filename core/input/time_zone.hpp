#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "core/base/data_files.hpp"

namespace signet {

/// A zone's offset from UTC at a moment, in milliseconds.
using ZoneOffset = std::function<std::int32_t(std::int64_t utc_ms)>;

/// Reads a zone such as "Europe/Berlin" from the system's database (RFC 8536), without regard to
/// the machine's own zone. Fails with Missing or Malformed.
Result<ZoneOffset> read_time_zone(const std::string& name, const DataFiles& files);

}  // namespace signet
