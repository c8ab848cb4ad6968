// The words of each problem: its cause, and the one remedy that applies now. Each deployment in a
// remedy is an order that plan.hpp has tried.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "coordinator/control/board_problems.hpp"

namespace signet {

/// A timer is named after the job's file, which need not have the job's name.
inline constexpr const char* kListTimers = "systemctl list-timers --all 'signet-retrain@*'";

/// As the owner types it.
std::string command_of(const DeployRun& order);

/// A problem that board_problems() has found.
JobProblem problem_of_boards(Problem kind, const Affected& affected, const std::string& name,
                             const Deployments& deployments);

/// The problem of `boards` that a run has lost before they became boards of its job.
JobProblem problem_of_lost(const std::vector<std::string>& boards);

/// The problem of a job's bad_run(). It has no remedy if one of the `boards` does.
JobProblem problem_of_run(const JudgedRun& judged, const RunResult& run,
                          const Deployments& deployments,
                          const std::map<Problem, Affected>& boards);

/// The problem of a first `run` that has waited for its boards for `waited_s`. It needs no action
/// at first, because even connected boards take a while to join.
JobProblem problem_of_wait(const RunResult& run, std::int64_t waited_s, bool awaits_returns);

/// Drops the remedies that lead to a new run, and gives the first of these problems `advice`.
void replace_advice_to_train(std::string advice, std::vector<JobProblem>& problems);

/// The problem of each job while the program of `notify` fails for this reason.
JobProblem problem_of_notify(const std::string& reason);

/// The problem of a job that has begun no run for `silence_s`, which is too long.
JobProblem problem_of_timer(std::int64_t silence_s);

}  // namespace signet
