#pragma once

#include "cli/init/command.hpp"
#include "core/config/exit_code.hpp"

namespace signet {

/// Prints a job for the data, and on the standard error what it has understood. If the job
/// cannot read these data, it is printed as a draft, and the exit code is that of an error.
ExitCode run_init(const InitCommand& given);

}  // namespace signet
