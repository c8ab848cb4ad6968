// What `signet status` leads with: whether each job is well, which model its boards use, and how
// good that is.
#pragma once

#include <string>
#include <vector>

#include "cli/text_table.hpp"
#include "coordinator/control/model_answers.hpp"

namespace signet {

/// The further answers of `serve` that the summary needs.
struct FleetModels {
  std::vector<RunResult> runs = {};
  std::vector<BoardModelsAnswer> boards = {};
};

/// Such as "room needs attention: last good run 5 h ago (run 7); missing: 'shed'".
std::string health_line(const JobHealth& job);
/// A line for each problem that has a remedy.
std::vector<std::string> remedy_lines(const JobHealth& job);

/// Returns the run whose result it has added, which most boards use; "" if there is none.
std::string add_job_summary(const JobHealth& job, const FleetModels& fleet, TextTable& table);

/// For a terminal: the result of the models in use beside the trivial answer, and what they find.
void add_result_summary(const RunResult& run, TextTable& table);

}  // namespace signet
