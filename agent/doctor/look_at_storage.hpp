#pragma once

#include <string>

#include "agent/config/config.hpp"
#include "agent/doctor/finding.hpp"

namespace signet {

/// Warnings if a reboot loses the board's key or its privacy ledger, because they are in RAM.
/// `state_folder` is that of the service, or "". `key_is_new`: it was written since the boot.
Findings look_at_storage(const AgentConfig& config, const std::string& state_folder,
                         bool key_is_new = false);

/// Logs these warnings.
void warn_about_storage(const AgentConfig& config, const std::string& state_folder,
                        bool key_is_new = false);

}  // namespace signet
