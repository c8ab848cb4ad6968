// Evaluations and exported models, and the limit of disk writes.
#include <algorithm>
#include <limits>
#include <utility>

#include "coordinator/daemon/daemon.hpp"
#include "core/model/accuracy.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/files/disk_use.hpp"
#include "core/platform/log.hpp"

namespace signet {

namespace {

constexpr Duration kDiskLookEvery = std::chrono::milliseconds(100);

std::optional<double> accuracy_of(const Job& job, double accuracy) {
  return has_accuracy(job.model.loss) ? std::optional(accuracy) : std::nullopt;
}

StoredEvaluation evaluation_of(RoundId round, std::optional<double> accuracy, double loss) {
  constexpr double kNone = std::numeric_limits<double>::quiet_NaN();
  return {round, accuracy.value_or(kNone), loss};
}

ExportedModel exported(const OfferedModel& model) {
  const SnapshotRecord& x = *model.snapshot;
  return {x.next_round,  x.digest, x.parameters,      model.score,
          model.tensors, false,    model.error_counts};
}

std::vector<double> last_error_counts(const RoundMachine& machine) {
  const auto& result = machine.held_out();
  return result ? result->error_counts : std::vector<double>();
}

}  // namespace

void CoordinatorDaemon::evaluate(SharedSnapshot snapshot) {
  if (!parts_.evaluator) {
    // The machine requests no further evaluation until it gets a result. Without test data there is
    // none.
    return;
  }
  worker_.post([this, snapshot = std::move(snapshot),
                normalisation = parts_.machine.normalisation()]() -> Worker::Completion {
    const Judgement judged = parts_.evaluator->judge(snapshot->parameters, normalisation);
    return [this, judged, snapshot, result = test_result(normalisation)] {
      add_test(snapshot->next_round, result);
      on_evaluation(snapshot, judged);
    };
  });
}

void CoordinatorDaemon::on_evaluation(const SharedSnapshot& snapshot, const Judgement& judged) {
  accuracy_ = accuracy_of(job_, judged.accuracy());
  loss_ = judged.loss();
  const RoundId round = snapshot->next_round;
  add_evaluation_to_page(round);
  unrecorded_.push_back({round, judged.accuracy(), judged.loss()});
  exports_.add_evaluated({snapshot, {accuracy_, loss_}}, false);
}

void CoordinatorDaemon::on_judgement(const BoardsJudged& judged) {
  results_changed_ = true;
  if (parts_.evaluator) return;  // the test data are the same for all models
  accuracy_ = accuracy_of(job_, judged.accuracy);
  loss_ = judged.loss;
  judged_by_boards_ = judged.next_round;
  quality_.add_held_out(judged.next_round, parts_.machine);
  judged_by_enough_ = judged.enough;
  add_evaluation_to_page(judged.next_round);
  unrecorded_.push_back({judged.next_round, judged.accuracy, judged.loss});
  if (judged.enough && judged.snapshot != nullptr)
    exports_.add_evaluated({judged.snapshot,
                            {accuracy_, loss_},
                            parts_.machine.merger().tensors(),
                            last_error_counts(parts_.machine)},
                           judged.best);
}

void CoordinatorDaemon::record(const std::vector<Evaluated>& evaluations) {
  for (const Evaluated& each : evaluations) {
    if (failed_ || !saved(parts_.store.save_evaluation(evaluation_of(
                       each.next_round, accuracy_of(job_, each.accuracy), each.loss))))
      return;
    if (parts_.evaluator && !summary_) step(each);
  }
}

// Without evaluations, snapshots are exported.
void CoordinatorDaemon::on_snapshot(const SaveSnapshot& snapshot) {
  const bool by_boards = job_.evaluate.holdout && exports_.has_evaluations();
  const bool judges = (parts_.evaluator || by_boards) && job_.evaluate.every > 0;
  if (judges || parts_.machine.finished() || !exports_.wants_unevaluated(steady_now())) return;
  const TensorMerger& merger = parts_.machine.merger();
  if (merger.has_buffers()) {
    if (merger.snapshot()) exports_.add_unevaluated({merger.snapshot(), {}, merger.tensors()});
    return;
  }
  if (snapshot.next_round == RoundId{0}) return;  // the parameters are not trained yet
  exports_.add_unevaluated({std::make_shared<const SnapshotRecord>(SnapshotRecord{
                                snapshot.next_round,
                                snapshot.digest,
                                {snapshot.parameters.begin(), snapshot.parameters.end()}}),
                            {},
                            merger.tensors(),
                            last_error_counts(parts_.machine)});
}

void CoordinatorDaemon::write_offered_model() {
  if (writing_model_) return;
  auto offered = exports_.take(steady_now());
  if (!offered) return record(std::exchange(unrecorded_, {}));
  writing_model_ = true;
  worker_.post([this, model = *std::move(offered), evaluations = std::exchange(unrecorded_, {}),
                normalisation = parts_.machine.normalisation()]() -> Worker::Completion {
    return [this, evaluations, written = write_model(exported(model), normalisation),
            round = model.snapshot->next_round] {
      writing_model_ = false;
      on_model_written(written, round);
      find_best_model();
      record(evaluations);
    };
  });
}

/// Only for the worker's thread, which owns the test data.
Status CoordinatorDaemon::write_model(const ExportedModel& model,
                                      const Normalisation& normalisation) {
  if (!parts_.evaluator) return parts_.model_file.write(model, normalisation, nullptr);
  if (auto aligned = parts_.evaluator->align(normalisation); !aligned) return aligned;
  return parts_.model_file.write(model, normalisation, &parts_.evaluator->data());
}

void CoordinatorDaemon::on_model_written(const Status& written, RoundId round) {
  if (!written) return log_warning("the model was not written: {}", written.error().message);
  log_debug("the model of round {} is in {}", round.value, parts_.model_file.path());
  if (std::exchange(model_path_, parts_.model_file.path()) == parts_.model_file.path()) return;
  saved(parts_.store.save_ending({StoredEnding::How::Open, "", {}, model_path_}));
}

/// Waits for the worker's evaluation and model, and writes the best model regardless of any limit.
void CoordinatorDaemon::write_waiting_model() {
  work_off([] {});
  if (const auto best = exports_.take_best()) {
    Status written;
    work_off([&] { written = write_model(exported(*best), parts_.machine.normalisation()); });
    on_model_written(written, best->snapshot->next_round);
  }
}

/// Runs `work` on the worker's thread. Meanwhile it reports to the service manager and answers
/// operators.
void CoordinatorDaemon::work_off(const std::function<void()>& work) {
  bool done = false;
  worker_.post([&]() -> Worker::Completion {
    work();
    return [&done] { done = true; };
  });
  while (!done) {
    parts_.transport.wait(parts_.waker, std::chrono::milliseconds(50));
    parts_.waker.drain();
    worker_.complete();
    parts_.drop_messages();
    parts_.operators.answer_question(*this);
    guard_memory();
    report_status();
    service_.extend(steady_now());
  }
}

std::optional<CoordinatorDaemon::Score> CoordinatorDaemon::judge_final() {
  const RoundId round = parts_.machine.replica().next_round();
  if (round == RoundId{0}) return std::nullopt;
  if (!parts_.evaluator) {
    if (judged_by_boards_ != round) return std::nullopt;
    return Score{accuracy_, *loss_, parts_.machine.held_out()->boards};
  }
  Judgement judged;
  TestResult result;
  work_off([&] {
    judged = parts_.evaluator->judge(parts_.machine.replica().parameters(),
                                     parts_.machine.normalisation());
    result = test_result(parts_.machine.normalisation());
  });
  add_test(round, std::move(result));
  accuracy_ = accuracy_of(job_, judged.accuracy());
  loss_ = judged.loss();
  unrecorded_.push_back({round, judged.accuracy(), judged.loss()});
  add_evaluation_to_page(round);
  show_page();
  return Score{accuracy_, *loss_};
}

void CoordinatorDaemon::add_evaluation_to_page(RoundId round) {
  constexpr double kNone = std::numeric_limits<double>::quiet_NaN();
  if (parts_.page != nullptr)
    parts_.page->remember(
        PageEvaluation{round.value, accuracy_.value_or(kNone), loss_.value_or(kNone)});
}

Status CoordinatorDaemon::write_final_model(const std::optional<Score>& judged) {
  write_waiting_model();
  Status written;
  if (const auto model = final_model(judged))
    work_off([&] { written = write_model(*model, parts_.machine.normalisation()); });
  if (written) model_path_ = parts_.model_file.path();
  record(std::exchange(unrecorded_, {}));
  return written;
}

/// None if the last file has to stay.
std::optional<ExportedModel> CoordinatorDaemon::final_model(const std::optional<Score>& judged) {
  const Replica& x = parts_.machine.replica();
  const TensorMerger& merger = parts_.machine.merger();
  ExportedModel model{x.next_round(),
                      x.digest(),
                      x.parameters(),
                      {},
                      merger.tensors(),
                      summary_->diverged,
                      last_error_counts(parts_.machine)};
  // Buffers only fit the parameters of their round.
  if (summary_->stopped && merger.has_buffers() &&
      model.tensors->buffers_round != model.round.value) {
    const SharedSnapshot& last = merger.snapshot();
    if (!last) return model_path_.empty() ? std::optional(model) : std::nullopt;
    log_info("the model file is from round {}, the last one with merged BatchNorm statistics",
             last->next_round.value);
    return exported({last, {}, merger.tensors()});
  }
  if (judged && (parts_.evaluator || judged_by_enough_))
    model.score = {judged->accuracy, judged->loss};
  return model;
}

// While writes are limited, each round is followed by another check, so that rounds close at even
// intervals.
void CoordinatorDaemon::spare_disk() {
  const Instant now = steady_now();
  if (now < next_disk_look_) return;
  const auto written = parts_.disk_writes.total();
  next_disk_look_ = now + kDiskLookEvery;
  if (!written) return;
  written_ = *written;
  const Instant full_until = parts_.budget.full_until(now, *written);
  if (full_until <= now) return;
  next_disk_look_ = Instant::min();
  if (!std::exchange(held_logged_, true))
    log_warning(
        "the coordinator has written as much as it may in a day, so rounds are delayed; to write "
        "more, raise writes_gb_per_day in its configuration");
  step(RoundsHeld{full_until});
}

}  // namespace signet
