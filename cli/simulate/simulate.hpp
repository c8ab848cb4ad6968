// `signet simulate` tries a job without boards. It deals the data to simulated ones, and runs the
// daemons' own state machines in one process (`simulation/`). This module reads and reports.
#pragma once

#include "cli/simulate/simulate_command.hpp"
#include "core/config/exit_code.hpp"
#include "core/job/job.hpp"

namespace signet {

/// Applies the command line options for votes to the job.
Job with_vote_settings(Job job, const SimulateCommand& command);

/// Runs a simulation, and shows its progress and results. Errors are logged; a diverged training is
/// a result, not an error.
ExitCode run_simulate(const SimulateCommand& command);

}  // namespace signet
