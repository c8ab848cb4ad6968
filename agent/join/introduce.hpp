#pragma once

#include <string>

#include "agent/config/config.hpp"

namespace signet {

/// Tells a coordinator that rejects this board's key the board's name, so that it can show who is
/// locked out. Uses the default port of enrolment, which accepts any key. Blocks for some seconds.
void introduce_board(const AgentConfig& config, const std::string& name);

}  // namespace signet
