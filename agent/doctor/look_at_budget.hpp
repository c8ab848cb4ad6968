#pragma once

#include <optional>
#include <string>

#include "agent/config/config.hpp"
#include "agent/doctor/finding.hpp"

namespace signet {

/// The epsilon that the board has spent. None if it has neither a limit nor a ledger. `limited`:
/// this user may lack the permissions of the agent.
std::optional<Finding> look_at_budget(const PrivacyRules& rules, const std::string& state_folder,
                                      bool limited);

}  // namespace signet
