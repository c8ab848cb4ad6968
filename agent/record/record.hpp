#pragma once

#include <string>
#include <vector>

#include "core/config/exit_code.hpp"
#include "core/mqtt/broker_address.hpp"

namespace signet {

/// Writes the messages of the topics in `words` (see parse_topics()) into daily files of `folder`
/// until a signal stops it. It outlasts an absent broker and a full disk. docs/home-assistant.md
/// has the rules.
ExitCode record(const BrokerAddress& broker, const std::vector<std::string>& words,
                const std::string& folder);

}  // namespace signet
