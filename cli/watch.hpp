#pragma once

#include <string>

#include "cli/asking.hpp"
#include "coordinator/runs/saved_runs.hpp"

namespace signet {

/// Prints the text that `running` gets from the coordinator. If none runs, prints the text that
/// `saved` makes of the state file, and the exit code tells the state of the run: RunDone,
/// RunStopped, RunKilled or TrainingFailed. Errors are logged; Network if there is neither an
/// answer nor a state file, Usage if the selection is ambiguous.
ExitCode watch_run(const Asked& asked,
                   Result<std::string> (*running)(const CoordinatorLink&, const Asked&),
                   std::string (*saved)(const SavedRun&, const Asked&));

}  // namespace signet
