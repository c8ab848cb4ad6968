// Results of the simulated coordinator: evaluations, model files, and their invariants.
#include <limits>
#include <utility>

#include "coordinator/results/result_store.hpp"
#include "core/base/margins.hpp"
#include "simulation/simulation_parts.hpp"

namespace signet {
namespace simulation_results_detail {

constexpr const char *kLastPath = "model", *kBestPath = "best model";

}  // namespace simulation_results_detail

Status Simulation::recover_results_of_run() {
  auto saved = recover_results(*store_);
  if (!saved) return saved.error();
  results_.emplace(*machine_,
                   RunResults::Setup{evaluator_.has_value(), simulation_results_detail::kLastPath,
                                     std::numeric_limits<std::uint64_t>::max(), best_written()},
                   *std::move(saved), local(*coordinator_));
  return {};
}

bool Simulation::advance_results() {
  while (const auto action = results_->next(local(*coordinator_)))
    if (strikes(FaultKind::CoordinatorCrash, kCoordinator) || !perform_result(*action))
      return false;
  return true;
}

bool Simulation::perform_result(const ResultAction& action) {
  if (const auto* test = std::get_if<TestModel>(&action)) {
    SIGNET_CHECK(evaluator_, "models are only tested if there are test data");
    results_->tested(*test, evaluator_->test(test->model.parameters, machine_->normalisation()));
  } else if (const auto* write = std::get_if<WriteModel>(&action)) {
    write_model(write->model);
  } else if (const auto* keep = std::get_if<KeepEvaluation>(&action)) {
    machine_->keep_evaluation(keep->round, keep->is_offered);
  } else if (const auto* note = std::get_if<Note>(&action)) {
    trace("coordinator: " + note->text);
  } else {
    check_saved(action);
    if (const auto* quality = std::get_if<SavedQuality>(&action); quality && options_.trace)
      trace("coordinator saves its results", pack_quality(*quality));
    if (!save_by([&] { return save_result(*store_, action); })) return false;
  }
  if (const auto* save = std::get_if<SaveEvaluation>(&action)) {
    result_.evaluations.push_back(save->evaluation);
    if (options_.observer != nullptr) options_.observer->evaluated(save->evaluation);
    if (save->waits) evaluated_ = save->evaluation;
  }
  return true;
}

// Models may be on another disk than the state file, so that each can be full alone.
void Simulation::write_model(ExportedModel model) {
  if (strikes(FaultKind::DiskFull, kCoordinator)) {
    write_failed_ = true;
    return results_->written(local(*coordinator_), Error{ErrorKind::Full, "the disk is full"},
                             best_written());
  }
  if (options_.trace)
    trace("coordinator wrote the model of round " + std::to_string(model.round.value));
  if (model.owner == nullptr) {
    model.owner = std::make_shared<const SnapshotRecord>(SnapshotRecord{
        model.round, model.digest, {model.parameters.begin(), model.parameters.end()}});
    model.parameters = model.owner->parameters;
  }
  // As in ModelFiles, the newer of two equally good models stays.
  if (model.score.known() && !model.diverged &&
      !(best_model_ && is_better(best_model_->score, model.score)))
    best_model_ = model;
  last_model_ = std::move(model);
  results_->written(local(*coordinator_), {}, best_written());
}

std::optional<KeptModel> Simulation::best_written() const {
  using simulation_results_detail::kBestPath, simulation_results_detail::kLastPath;
  if (!best_model_ || !last_model_) return std::nullopt;
  return KeptModel{best_model_->owner == last_model_->owner ? kLastPath : kBestPath,
                   best_model_->round.value, best_model_->score};
}

/// The guarantees of RunResults.
void Simulation::check_saved(const ResultAction& action) {
  if (const auto* ending = std::get_if<StoredEnding>(&action)) {
    const bool written = last_model_ && last_model_->digest == machine_->replica().digest();
    if (ending->how == StoredEnding::How::Done && ending->next_round > RoundId{0} && !written)
      violation("the run is saved as done, but its final model was not written");
  }
  const auto* save = std::get_if<SaveEvaluation>(&action);
  if (save == nullptr || write_failed_ || (summary_ && summary_->diverged)) return;
  const auto& [round, score] = save->evaluation;
  // An evaluation that lacks a board need not select a model.
  const bool counts =
      evaluator_ || (result_.by_boards.back().enough && result_.by_boards.back().absent.empty());
  if (counts && is_better(score, best_model_ ? best_model_->score : ModelScore()))
    violation("the best evaluation so far, of round " + std::to_string(round.value) +
              ", is saved before its model was written");
}

void Simulation::finish() {
  const Replica& last = machine_->replica();
  result_.summary = summary_;
  result_.finished_at = now_ - Instant{};
  result_.parameters.assign(last.parameters().begin(), last.parameters().end());
  if (machine_->begun()) result_.normalisation = machine_->normalisation();
  result_.tensors = machine_->merger().tensors();
  result_.quality = results_->current_quality();
  result_.last = results_->current_score();
  result_.outcome = results_->outcome();
  result_.adapted = machine_->adapted();
  if (results_->better_model()) result_.best = best_model_;
  trace_status();
  if (options_.trace)
    trace("coordinator ends with the " + results_->offered_model() + " (" +
              to_string(result_.outcome) + ")",
          pack_quality({.quality = result_.quality}));
}

}  // namespace signet
