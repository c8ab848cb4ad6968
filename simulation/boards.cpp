#include "simulation/boards.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "agent/trainer/learner.hpp"
#include "coordinator/round/admission/data_terms.hpp"
#include "core/base/check.hpp"
#include "core/base/error.hpp"
#include "core/data/derived/derived_names.hpp"
#include "core/data/names.hpp"
#include "core/data/outlying_boards.hpp"
#include "core/job/board_figures.hpp"
#include "core/job/privacy_plan.hpp"

namespace signet {
namespace boards_detail {

/// Sorted by name, as in RoundMachine.
using Summaries = std::map<std::string, DataSummary>;

Result<Summaries> summaries_of(const Job& job, const SimulatedBoards& boards) {
  Summaries summaries;
  for (const SimulatedBoard& board : boards) {
    const auto learner = Learner::create(job, board.name, board.data);
    if (!learner) return with_prefix(board.name + ": ", learner.error());
    summaries.emplace(board.name, rounded(learner->summary()));
  }
  return summaries;
}

/// The columns that most boards have, so that an error names the board that differs.
std::vector<std::string> usual_columns(const Summaries& summaries) {
  std::map<std::vector<std::string>, std::size_t> counts;
  const std::vector<std::string>* usual = &summaries.begin()->second.columns;
  for (const auto& [name, summary] : summaries) {
    const std::size_t count = ++counts[summary.columns];
    if (count > counts[*usual]) usual = &summary.columns;
  }
  return *usual;
}

std::shared_ptr<const Dataset> aligned(std::shared_ptr<const Dataset> data,
                                       const Normalisation& run) {
  const DataNotes& notes = data->notes();
  const bool columns = !run.columns.empty() && run.columns != notes.columns;
  const bool classes = notes.classes_gathered && run.classes != notes.classes;
  if (!columns && !classes) return data;
  auto copy = std::make_shared<Dataset>(*data);
  const Status done = copy->align(run);
  SIGNET_CHECK(done, "the names were compared when the run began");
  return copy;
}

}  // namespace boards_detail

SimulatedBoards numbered_boards(std::vector<Dataset> shards) {
  SimulatedBoards boards;
  for (Dataset& shard : shards)
    boards.push_back({"agent-" + std::to_string(boards.size()),
                      std::make_shared<const Dataset>(std::move(shard))});
  return boards;
}

Job with_test_names(Job job, const Dataset* test) {
  if (test == nullptr) return job;
  job.data.feature_columns = source_columns(job.data, test->notes().columns);
  if (job.data.gathers_classes) job.data.class_names = test->notes().classes;
  return job;
}

Result<Normalisation> run_normalisation(const Job& job, const SimulatedBoards& boards,
                                        const Dataset* test, const StartTerms& start) {
  SIGNET_CHECK(!boards.empty(), "a fleet has boards");
  if (job.privacy.enabled()) {
    Normalisation run = private_normalisation(job);
    keep_start_terms(start, job.model.outputs, run);
    return run;
  }
  const auto summaries = boards_detail::summaries_of(job, boards);
  if (!summaries) return summaries.error();
  const Job known = with_test_names(job, test);
  DataTerms terms = data_terms(known, std::nullopt, {});
  if (terms.columns.empty()) terms.columns = boards_detail::usual_columns(*summaries);
  std::vector<DataSummary> parts;
  for (const auto& [name, summary] : *summaries) {
    auto fitting = fit_to_run(summary, terms);
    if (!fitting)
      return with_prefix(name + (test != nullptr ? ", compared with the test data, " : " "),
                         fitting.error());
    terms.classes.insert(terms.classes.end(), summary.classes.begin(), summary.classes.end());
    sort_classes(terms.classes);
    parts.push_back(*std::move(fitting));
  }
  leave_out(find_outlying(parts, odd_data_of(job)), parts);
  Normalisation run = normalisation_for_run(pool_for_run(parts, known), known, parts);
  keep_start_terms(start, job.model.outputs, run);
  return run;
}

ReadyFleet ready_fleet(const Job& job, const SimulatedBoards& boards, Normalisation run) {
  ReadyFleet fleet{std::move(run), {}};
  for (const SimulatedBoard& board : boards) {
    const auto data = boards_detail::aligned(board.data, fleet.normalisation);
    HoldoutSplit split = split_holdout(*data, job.evaluate.holdout.value_or(0));
    fleet.boards.push_back(
        {board.name, data, normalisation_for(job, *data, fleet.normalisation), std::move(split)});
  }
  // If no real board could report a result, a simulation uses the few samples that there are.
  if (std::ranges::any_of(fleet.boards, [](const ReadyBoard& board) {
        return board.split.held.size() >= kGroupMin;
      }))
    for (ReadyBoard& board : fleet.boards) ReportedSamples().choose(*board.data, board.split.held);
  return fleet;
}

}  // namespace signet
