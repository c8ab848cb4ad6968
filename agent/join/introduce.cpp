#include "agent/join/introduce.hpp"

#include "core/base/endpoint.hpp"
#include "core/config/rules.hpp"
#include "core/platform/log.hpp"
#include "core/platform/net/enrolment_client.hpp"
#include "core/wire/enrolment.hpp"

namespace signet {

void introduce_board(const AgentConfig& config, const std::string& name) {
  const auto keys = read_key_file(config.key_file);
  if (!keys) return log_warning("{}", keys.error().message);
  EnrolRequest request;
  request.name = name;
  const std::string addresses = fixed_addresses(config.coordinator);
  for (const std::string_view address : config::split_addresses(addresses)) {
    auto endpoint = parse_endpoint(address);
    if (!endpoint || endpoint->port > UINT16_MAX - 2) continue;
    endpoint->port = static_cast<std::uint16_t>(endpoint->port + 2);
    const auto answer = request_enrolment({endpoint->text(), config.server_key}, *keys,
                                          encode(request), std::chrono::seconds(3));
    if (answer) return;
    log_debug("the coordinator did not get this board's name: {}", answer.error().message);
  }
}

}  // namespace signet
