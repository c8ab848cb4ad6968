// The models of the runs of `serve`: their offers, and the runs that are kept for them.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "coordinator/daemon/model_server.hpp"
#include "coordinator/lifecycle/actions.hpp"
#include "coordinator/runs/run_folders.hpp"

namespace signet {

/// Adds a finished run to its job's history, which may offer its model to all boards, and logs it.
Status judge_run(const RunFolders& folders, std::uint64_t number, ModelServer& models);

/// The same for a run that has ended without a state file, with why its boards could not take part.
void note_failure(const RunFolders& folders, const SaveFailure& failure, const Job& job,
                  ModelServer& models);

/// Fails with Missing if there is no such run, model or board, or like apply().
Status deploy(const RunFolders& folders, const DeployRun& order, ModelServer& models);

/// Completes the histories from the runs' folders, where earlier releases kept less or nothing.
void restore_histories(std::span<const RunResult> runs, const RunFolders& folders,
                       ModelServer& models);

/// Deletes the models of `run` that were kept with a date beside the `export` path.
void delete_exported(const std::string& path, const std::string& run);

/// The numbered runs that are not among the newest `keep` of their job, and whose models no board
/// needs, or has helped to train as its last. None if `keep` is 0.
std::vector<std::uint64_t> runs_to_delete(std::span<const RunResult> runs,
                                          const RunFolders& folders, std::size_t keep,
                                          const Deployments& deployments);

}  // namespace signet
