#pragma once

#include <optional>
#include <string>

#include "core/base/result.hpp"
#include "core/mqtt/broker_address.hpp"

namespace signet {

/// The broker of the option --mqtt, else of the variable SIGNET_MQTT, else none. Fails with
/// Malformed.
Result<std::optional<BrokerAddress>> broker_of(const std::optional<std::string>& option);

}  // namespace signet
