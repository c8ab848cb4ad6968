// The words of each problem: its cause, and the one remedy that applies now.
#pragma once

#include <map>
#include <string>

#include "coordinator/control/board_problems.hpp"

namespace signet {

/// A problem that board_problems() has found.
JobProblem problem_of_boards(Problem kind, const Affected& affected, const std::string& name,
                             const Deployments& deployments);

/// The problem of a job whose last `run` was not good. It has no remedy if one of the `boards`
/// does.
JobProblem problem_of_run(const RunResult& run, const Deployments& deployments,
                          const std::map<Problem, Affected>& boards);

/// The problem of a job that has begun no run for `silence_s`, which is too long.
JobProblem problem_of_timer(const std::string& name, std::int64_t silence_s);

}  // namespace signet
