#pragma once

#include <vector>

#include "coordinator/control/answers.hpp"
#include "coordinator/control/run_list.hpp"
#include "coordinator/store/store.hpp"
#include "core/base/result.hpp"

namespace signet {

/// StatusAnswer::state of a run that no coordinator has open.
RunStatus saved_state(StoredEnding::How how);

// Answers from a state file while no coordinator runs. They fail with Missing if it contains no
// run, and like the store.

Result<SavedResults> saved_results(Store& store);
/// The state is Done, Failed (training diverged), Stopped (by a signal, or by a release that
/// did not save the ending) or Killed.
Result<StatusAnswer> answer_saved_status(Store& store);
/// All agents that have taken part or were refused, with their results, sorted by name.
Result<std::vector<AgentAnswer>> answer_saved_agents(Store& store);

}  // namespace signet
