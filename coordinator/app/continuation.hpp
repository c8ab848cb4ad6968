#pragma once

// model.retrain = "continue": a run of `serve` trains the job's last good model further.

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>

#include "coordinator/runs/run_folders.hpp"
#include "core/job/job.hpp"

namespace signet {

class ModelServer;

/// The copy of that model in the run's folder, and the run's model.start.
inline constexpr const char* kContinuedModel = "continued.model";

/// Where a run's model comes from; origin.json in its folder.
struct RunOrigin {
  std::uint64_t revocations = 0;  ///< DeploymentRecord::revocations at the run's start
  std::uint64_t run = 0;      ///< whose model it continues if that fits the boards' data; 0: none
  std::uint64_t samples = 0;  ///< of that run
  std::uint64_t fresh_samples = 0;  ///< of the last run that began with a new model
  bool carries = false;             ///< that run had votes with a carry
};

/// What the event loop knows about the earlier runs, as a copy for the worker.
struct EarlierRuns {
  std::uint64_t revocations = 0;
  std::map<std::string, RunResult> offered = {};  ///< to all boards, by job
  std::set<std::string> failing = {};             ///< jobs whose last finished run was not good
};
EarlierRuns earlier_runs(std::span<const RunResult> runs, const ModelServer& models);

/// Chooses the origin of the incoming run, logs it, and saves it there. Fails like
/// write_file_atomically().
Status plan_origin(const RunRequest& request, const EarlierRuns& earlier,
                   const RunFolders& folders);
/// None if the run has no readable one.
std::optional<RunOrigin> read_origin(const std::string& folder);

/// True if the folder's copy has the inputs and outputs of the complete `job`, and the gathered
/// `classes` if there are any.
bool can_continue(const std::string& folder, const Job& job, const std::set<std::string>& classes);
/// `job` with the start, rule and weight decay of `origin`, and larger batches for fewer rounds.
Job continuing(Job job, const RunOrigin& origin, const JobOverrides& overrides);

}  // namespace signet
