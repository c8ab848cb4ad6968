#include "agent/join/joined_config.hpp"

#include "core/config/rules.hpp"

namespace signet {

std::string key_path_of(const std::string& config_file) {
  const auto slash = config_file.rfind('/');
  const auto dot = config_file.rfind('.');
  const bool has_ending = dot != std::string::npos && (slash == std::string::npos || dot > slash);
  return config_file.substr(0, has_ending ? dot : std::string::npos) + ".key";
}

std::string wanted_name(const AgentConfig& before, const JoinOptions& options) {
  return options.name.value_or(before.name);
}

std::string path_from(const std::string& config_file, const std::string& path,
                      const std::string& working_folder) {
  const auto slash = config_file.rfind('/');
  if (slash == std::string::npos || path.empty() || path.front() == '/') return path;
  const std::string folder = config_file.substr(0, slash + 1);
  return path.starts_with(folder) ? path.substr(folder.size()) : working_folder + "/" + path;
}

AgentConfig joined_config(const AgentConfig& before, const JoinOptions& options,
                          const JoinToken& token, const std::string& key_file) {
  AgentConfig config = before;
  config.name.clear();
  config.coordinator.clear();
  for (const std::string& address : token.addresses)
    config.coordinator += (config.coordinator.empty() ? "" : ",") + address;
  config.server_key = token.server_key;
  config.key_file = key_file;
  if (config.encryption == config::EncryptionMode::Off)
    config.encryption = config::EncryptionMode::Auto;
  if (options.data_path) config.data_path = *options.data_path;
  if (options.shares_readings) config.shares_readings = true;
  return config;
}

}  // namespace signet
