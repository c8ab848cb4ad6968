#pragma once

#include <string>

namespace signet {

struct MqttMessage {
  std::string topic, payload;
  bool retained = true;      ///< the broker sends it to later subscribers as well
  bool must_arrive = false;  ///< it is repeated until the broker acknowledges it (QoS 1)

  bool operator==(const MqttMessage&) const = default;
};

/// Encodes a name for a discovery topic, which may contain letters, digits, _ and -. Different
/// names have different results.
std::string topic_part(const std::string& name);

}  // namespace signet
