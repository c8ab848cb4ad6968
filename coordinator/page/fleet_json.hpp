#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "coordinator/page/page_snapshot.hpp"

namespace signet {

/// The boards that a browser lists.
struct FleetSelection {
  std::string find = {};  ///< a part of their names, in any case
  std::string name = {};  ///< only this board, unless it is ""
  std::size_t count_max = 12;
  /// Only the boards that have a model, an offer or a problem of this job, and only its problems.
  /// "": the boards that have none of any job.
  std::optional<std::string> job = {};
};

/// The fleet for the page's script. Its size depends on the selection, not on that of the fleet:
///   total, matching    the numbers of all boards and of the selected ones before `count_max`
///   connected          the number of all connected boards
///   reconnecting       true while boards from before a restart are still expected
///   problems           [{problem, boards}]: each board counts for its worst one
///   in_use             [{job, id, listed, boards}]: the models that most boards use
///   upgrades           as `signet upgrade --json`, and `matching`; only with the job ""
///   boards             [{name, software, connected, heard, epsilon_max, epsilon_left, failure,
///                      problems, states, remedies, models}], those with the worst problems first
/// A model has the keys of `signet models --json`, `listed` and `problems`; its `id` is the value
/// of `run` if the run has no known name. `listed` is true if the list of runs has that run.
/// Problems are words of Problem, the worst first. `states` has a BoardCondition for each of them,
/// or one for the connection. Only a board that is selected by its name has `remedies`: the
/// problems of all jobs that name it.
std::string fleet_json(const PageSnapshot& snapshot, const FleetSelection& selection);

}  // namespace signet
