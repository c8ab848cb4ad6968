#pragma once

#include "cli/init/command.hpp"
#include "core/config/exit_code.hpp"

namespace signet {

/// Prints a job for the data, and on the standard error what it has understood. A job is only
/// printed if it can read these data.
ExitCode run_init(const InitCommand& command);

}  // namespace signet
