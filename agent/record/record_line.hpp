#pragma once

#include <cstddef>
#include <string>

#include "core/mqtt/mqtt_message.hpp"
#include "core/platform/wall_clock.hpp"

namespace signet {

inline constexpr std::size_t kReadingBytesMax = 16'000;

/// False for binary and large payloads, such as photos and lists of devices.
bool is_reading(const MqttMessage& message);

/// The local date, such as "2025-03-01".
std::string local_date(WallClock clock);

/// A JSON object with "time", "topic" and "payload", and a line break. A payload in JSON keeps its
/// text, an empty one is null, and any other becomes a string. A retained message has "retain": 1.
std::string record_line(WallClock clock, const MqttMessage& message);

}  // namespace signet
