#pragma once

#include <string>

#include "agent/config/config.hpp"

namespace signet {

/// The configuration file `text` with the values that `joined` has for name, coordinator,
/// server_key, key_file, encryption, data.path and share_readings. All other bytes stay, except
/// that UTF-16 becomes UTF-8. `file` is only used in errors. Fails with Malformed.
Result<std::string> joined_config_text(std::string text, const std::string& file,
                                       const AgentConfig& joined);

}  // namespace signet
