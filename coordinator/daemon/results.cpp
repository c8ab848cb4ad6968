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

// Minimum interval between exported models, if no evaluation shows which one is better.
constexpr Duration kModelEvery = std::chrono::minutes(1);
constexpr Duration kModelUnjudgedEvery = std::chrono::minutes(10);
constexpr Duration kDiskLookEvery = std::chrono::milliseconds(100);

std::optional<double> accuracy_of(const Job& job, double accuracy) {
  return has_accuracy(job.model.loss) ? std::optional(accuracy) : std::nullopt;
}

StoredEvaluation evaluation_of(RoundId round, std::optional<double> accuracy, double loss) {
  constexpr double kNone = std::numeric_limits<double>::quiet_NaN();
  return {round, accuracy.value_or(kNone), loss};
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
    return [this, judged, snapshot] { on_evaluation(snapshot, judged); };
  });
}

void CoordinatorDaemon::on_evaluation(const SharedSnapshot& snapshot, const Judgement& judged) {
  accuracy_ = accuracy_of(job_, judged.accuracy());
  loss_ = judged.loss();
  const RoundId round = snapshot->next_round;
  add_evaluation_to_page(round);
  if (!saved(parts_.store.save_evaluation(evaluation_of(round, accuracy_, *loss_)))) return;
  if (summary_ || failed_) return;
  step(Evaluated{round, judged.accuracy(), judged.loss()});
  if (parts_.machine.best_evaluation().since == 0) offered_ = {snapshot, accuracy_, loss_};
}

void CoordinatorDaemon::on_judgement(const BoardsJudged& judged) {
  if (parts_.evaluator) return;  // the test data are the same for all models
  accuracy_ = accuracy_of(job_, judged.accuracy);
  loss_ = judged.loss;
  judged_by_boards_ = judged.next_round;
  add_evaluation_to_page(judged.next_round);
  if (!saved(parts_.store.save_evaluation(evaluation_of(judged.next_round, accuracy_, *loss_))))
    return;
  if (judged.best && judged.snapshot != nullptr)
    offered_ = {judged.snapshot, accuracy_, loss_, parts_.machine.merger().tensors()};
}

// Without evaluations, each snapshot is exported.
void CoordinatorDaemon::on_snapshot(const SaveSnapshot& snapshot) {
  const bool judges = (parts_.evaluator || judged_by_boards_) && job_.evaluate.every > 0;
  const bool ends = parts_.machine.finished();
  if (judges || ends || offered_ || steady_now() < next_model_) return;
  const TensorMerger& merger = parts_.machine.merger();
  if (merger.has_buffers()) {
    if (merger.snapshot()) offered_ = {merger.snapshot(), {}, {}, merger.tensors()};
    return;
  }
  offered_ = {std::make_shared<const SnapshotRecord>(
                  SnapshotRecord{snapshot.next_round,
                                 snapshot.digest,
                                 {snapshot.parameters.begin(), snapshot.parameters.end()}}),
              {},
              {},
              merger.tensors()};
}

void CoordinatorDaemon::write_offered_model() {
  const Instant now = steady_now();
  if (!offered_ || writing_model_ || now < next_model_) return;
  const std::uint64_t size = offered_->snapshot->parameters.size() * sizeof(float);
  next_model_ = now + std::max(offered_->loss ? kModelEvery : kModelUnjudgedEvery,
                               parts_.budget.interval_of(size));
  writing_model_ = true;
  worker_.post([this, model = *std::exchange(offered_, std::nullopt),
                normalisation = parts_.machine.normalisation()]() -> Worker::Completion {
    const SnapshotRecord& x = *model.snapshot;
    const Status written = parts_.model_file.write(
        {x.next_round, x.digest, x.parameters, model.accuracy, model.loss, model.tensors},
        normalisation, test_data());
    return [this, written, round = x.next_round] {
      writing_model_ = false;
      if (!written) return log_warning("the model was not written: {}", written.error().message);
      log_debug("the model of round {} is in {}", round.value, parts_.model_file.path());
      if (model_path_ == parts_.model_file.path() || summary_) return;
      model_path_ = parts_.model_file.path();
      saved(parts_.store.save_ending({StoredEnding::How::Open, "", {}, model_path_}));
    };
  });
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
    drop_messages();
    answer_question();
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
  work_off([&] {
    judged = parts_.evaluator->judge(parts_.machine.replica().parameters(),
                                     parts_.machine.normalisation());
  });
  accuracy_ = accuracy_of(job_, judged.accuracy());
  loss_ = judged.loss();
  if (auto done = parts_.store.save_evaluation(evaluation_of(round, accuracy_, *loss_)); !done)
    log_warning("the final evaluation was not saved: {}", done.error().message);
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
  const Replica& x = parts_.machine.replica();
  const TensorMerger& merger = parts_.machine.merger();
  ExportedModel model{x.next_round(), x.digest(), x.parameters(), {}, {}, merger.tensors()};
  // Buffers only fit the parameters of their round.
  if (summary_->stopped && merger.has_buffers() &&
      model.tensors->buffers_round != model.round.value) {
    if (const SharedSnapshot& last = merger.snapshot()) {
      log_info("the model file gets round {}, the last one with merged BatchNorm statistics",
               last->next_round.value);
      model = {last->next_round, last->digest, last->parameters, {}, {}, merger.tensors()};
    } else if (!model_path_.empty()) {
      return {};
    }
  } else if (judged) {
    model.test_accuracy = judged->accuracy;
    model.test_loss = judged->loss;
  }
  Status written;
  work_off([&] {
    written = parts_.model_file.write(model, parts_.machine.normalisation(), test_data());
  });
  return written;
}

// While writes are limited, each round is followed by another check, so that rounds close at even
// intervals.
void CoordinatorDaemon::spare_disk() {
  const Instant now = steady_now();
  if (now < next_disk_look_) return;
  const auto written = disk_writes_.total();
  next_disk_look_ = now + kDiskLookEvery;
  if (!written) return;
  written_ = *written;
  const Instant full_until = parts_.budget.full_until(now, *written);
  if (full_until <= now) return;
  next_disk_look_ = Instant::min();
  if (!std::exchange(held_logged_, true))
    log_warning(
        "the disk has taken as much as it may in a day: rounds wait from now on; "
        "writes_gb_per_day in the coordinator's configuration sets the limit");
  step(RoundsHeld{full_until});
}

}  // namespace signet
