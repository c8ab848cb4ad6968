#pragma once

#include <string>

#include "agent/config/config.hpp"
#include "agent/config/options.hpp"
#include "core/identity/token.hpp"

namespace signet {

/// File of a board's key pair, beside its configuration: "agent.key" for "agent.toml".
std::string key_path_of(const std::string& config_file);

/// The requested name: that of the option, else of the configuration, else "" for that of the
/// token.
std::string wanted_name(const AgentConfig& before, const JoinOptions& options);

/// Converts `path` from the working folder to the folder of `config_file`.
std::string path_from(const std::string& config_file, const std::string& path,
                      const std::string& working_folder);

/// The configuration after joining: `before` with the addresses and key of the token. Without a
/// name, as the coordinator may change it.
AgentConfig joined_config(const AgentConfig& before, const JoinOptions& options,
                          const JoinToken& token, const std::string& key_file);

}  // namespace signet
