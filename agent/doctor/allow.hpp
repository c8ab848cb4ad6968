#pragma once

#include "agent/config/options.hpp"

namespace signet {

/// `signet-agent allow`: lets the agent's service and the prediction services read a data path.
/// Their user may list its folder, so that they also find later files, as after a rotation.
ExitCode run_allow(const AllowOptions& options);

}  // namespace signet
