#pragma once

// model.retrain = "continue": a run of `serve` trains the job's last good model further.

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>

#include "coordinator/runs/run_folders.hpp"
#include "coordinator/runs/run_origin.hpp"
#include "core/job/job.hpp"

namespace signet {

class ModelServer;

/// What the event loop knows about the earlier runs, as a copy for the worker.
struct EarlierRuns {
  std::uint64_t revocations = 0;
  /// The run that each job has last offered to all; none in place of it if the job's last model was
  /// not good.
  std::map<std::string, std::optional<RunResult>> starts = {};
};
EarlierRuns earlier_runs(std::span<const RunResult> runs, const ModelServer& models);

/// Differs between two runs if the job's [data] has changed in between. It is 0 if the run's job
/// cannot be read.
std::uint64_t settings_digest(const RunFolders& folders, std::uint64_t number);

/// Chooses the origin of the incoming run, logs it, and saves it there. Fails like
/// write_file_atomically().
Status plan_origin(const RunRequest& request, const EarlierRuns& earlier,
                   const RunFolders& folders);
/// Makes the run in `folder` train a new model when it is opened again. Fails like plan_origin().
Status drop_origin(const std::string& folder);

/// See RunOrigin::marks.
using MarkDigests = std::map<std::string, std::uint64_t>;

/// True if a board's marks have changed. A few rounds would not teach them to the continued model.
bool has_other_marks(const RunOrigin& origin, const MarkDigests& marks);

/// Does nothing for a job that never continues. Fails like save_origin().
Status save_marks_of_new_model(const std::string& folder, MarkDigests marks);

/// True if the folder's copy has the inputs and outputs of the complete `job`, and the gathered
/// `classes` if there are any.
bool can_continue(const std::string& folder, const Job& job, const std::set<std::string>& classes);
/// `job` with the start, rule and weight decay of `origin`, and fewer rounds of larger batches.
/// Rotated votes keep their batch.
Job continuing(Job job, const RunOrigin& origin, const JobOverrides& overrides);

}  // namespace signet
