#pragma once

#include "cli/serve_options.hpp"
#include "core/config/exit_code.hpp"

namespace signet {

/// Errors are logged. Exit codes: Configuration for an invalid job, Data for unreadable test data,
/// Refused if the coordinator refuses, Network if there is no answer, Usage for an unknown run.
ExitCode run_serve_command(const ServeCommand& command);

}  // namespace signet
