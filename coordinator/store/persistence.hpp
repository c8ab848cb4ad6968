#pragma once

#include <functional>
#include <string>
#include <vector>

#include "coordinator/round/events.hpp"
#include "coordinator/round/round_machine.hpp"
#include "coordinator/store/store.hpp"
#include "core/base/result.hpp"
#include "core/job/job.hpp"

namespace signet {

/// Data for starting a run, besides its state file.
struct RunPlan {
  Job job;
  RunId fresh_run;                        ///< the id of a new run
  std::vector<float> initial_parameters;  ///< x_0, from the job's model and seed
  /// Returns x_0 if the run begins with a given model; empty otherwise. Called until a snapshot
  /// contains it.
  std::function<Result<std::vector<float>>()> given_parameters = {};
  /// Returns the tensors of a given external model, or null. Called after `given_parameters`.
  std::function<SharedTensors()> given_tensors = {};
};

/// Fails with Mismatch, naming the keys, if `job` cannot continue the run of `saved`.
Status check_same_job(const Job& saved, const Job& job);

/// Replaces omitted keys of `job` by the values of the saved run (see continued()); no change if
/// there is none. Fails like the store, or if the saved job is invalid.
Result<Job> job_of_saved_run(Store& store, Job job);

/// Restores the run in `store`, or begins a new one. Replays the updates since the newest valid
/// snapshot and checks the digest of each.
///
/// Fails with Mismatch if the saved run has another job (naming the changed keys) or dimension,
/// Corrupt if a saved round has a wrong digest, or like the store and `given_parameters`, without
/// beginning a run.
Result<RunState> recover(Store& store, RunPlan plan);

// Save the data of actions. They fail like the store.
Status save(Store& store, const SaveAgent& action);
Status save(Store& store, const RenameSavedAgent& action);
Status save(Store& store, const SaveNormalisation& action);
Status save(Store& store, const SaveRound& action);
Status save(Store& store, const SaveSnapshot& action);
Status save(Store& store, const SaveHoldout& action);
Status save(Store& store, const SaveVoteCounts& action);
Status save(Store& store, const SaveMarks& action);
Status save(Store& store, const SaveTensors& action);

}  // namespace signet
