// The standings of the runs in a folder of `serve`, also of those that its history lacks because an
// earlier release has trained them, or because the history was lost.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "coordinator/deployment/deployments.hpp"
#include "coordinator/runs/run_folders.hpp"

namespace signet {

/// The events that add the finished runs which the histories lack, by their saved outcomes.
std::vector<RunNoted> unrecorded_runs(std::span<const RunResult> runs, const RunFolders& folders,
                                      const Deployments& deployments);

/// Gives the numbered runs their standings as `serve` would, for a reader without a coordinator.
/// If the history cannot be read, it warns, and the runs count as unrecorded.
void add_standings(const std::string& folder, std::span<RunResult> runs);

/// read_saved_run() with the standing of a numbered run. It waits for the file, because `serve`
/// still adds the traffic of the downloads to a run that is done.
Result<SavedRun> read_judged_run(const std::string& state_file);

}  // namespace signet
