#pragma once

#include <functional>
#include <string>

#include "agent/config/config.hpp"

namespace signet {

using PathExists = std::function<bool(const std::string& path)>;

/// Makes relative paths of `config` relative to the folder of `file`, so that an agent can be
/// started from any folder. A path that only exists relative to the working folder stays relative
/// to that.
AgentConfig with_paths_of(AgentConfig config, const std::string& file, const PathExists& exists);

}  // namespace signet
