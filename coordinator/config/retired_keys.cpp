#include "coordinator/config/retired_keys.hpp"

#include <utility>
#include <variant>

#include "core/config/rules.hpp"

namespace signet {

config::Table take_retired_keys(config::Table& document) {
  config::Table retired, kept;
  for (config::Entry& entry : document) {
    const bool is_retired = entry.key == "listen_updates" || entry.key == "listen_enrolment";
    (is_retired ? retired : kept).push_back(std::move(entry));
  }
  document = std::move(kept);
  return retired;
}

std::string retire(const config::Entry& entry, CoordinatorConfig& config) {
  const std::string why = "is no longer used, because boards need only the port of `listen`; ";
  const auto* address = std::get_if<std::string>(&entry.value.data);
  const bool has_encrypted = entry.key == "listen_updates" && address != nullptr &&
                             !address->empty() && !config::is_loopback(*address) &&
                             config.encryption == config::EncryptionMode::Auto && !encrypts(config);
  if (!has_encrypted) return why + "delete this line";
  config.encryption = config::EncryptionMode::On;
  return why + "delete this line, and set encryption = \"on\" to keep the encryption";
}

}  // namespace signet
