#include "agent/app/broker_option.hpp"

#include "agent/config/options.hpp"
#include "core/platform/process/environment.hpp"

namespace signet {

Result<std::optional<BrokerAddress>> broker_of(const std::optional<std::string>& option) {
  const std::string text = option.value_or(environment_variable("SIGNET_MQTT"));
  auto broker = parse_broker_address(text);
  if (broker || text.empty()) return broker;
  // The text may contain a password.
  return Error{ErrorKind::Malformed, "SIGNET_MQTT: " + std::string(kBrokerAddressRule)};
}

}  // namespace signet
