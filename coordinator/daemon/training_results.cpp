// Performs the actions of RunResults, and keeps the limit of disk writes.
#include <utility>

#include "coordinator/daemon/log_note.hpp"
#include "coordinator/daemon/training.hpp"
#include "coordinator/results/result_store.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/log.hpp"
#include "core/platform/process/process.hpp"

namespace signet {

namespace {

constexpr Duration kDiskLookEvery = std::chrono::milliseconds(100);

}  // namespace

void Training::advance_results() {
  while (const auto action = results_.next(steady_now())) perform_result(*action);
}

void Training::perform_result(const ResultAction& action) {
  if (const auto* test = std::get_if<TestModel>(&action)) return test_model(*test);
  if (const auto* write = std::get_if<WriteModel>(&action)) return write_model(write->model);
  if (const auto* keep = std::get_if<KeepEvaluation>(&action))
    return parts_.machine.keep_evaluation(keep->round, keep->is_offered);
  if (const auto* note = std::get_if<Note>(&action)) {
    parts_.progress.clear();
    return log_note(*note);
  }
  if (summary_ && std::holds_alternative<StoredEnding>(action)) save_board_results();
  const auto* save = std::get_if<SaveEvaluation>(&action);
  if (!saved(save_result(parts_.store, action)) || save == nullptr) return;
  results_changed_ = true;
  if (parts_.page != nullptr) parts_.page->remember(save->evaluation);
  if (save->waits) step(save->evaluation);
}

void Training::test_model(const TestModel& request) {
  worker_.post([this, request, scales = parts_.machine.normalisation()]() -> Worker::Completion {
    SIGNET_CHECK(parts_.evaluator, "models are only tested if there are test data");
    return [this, request, result = parts_.evaluator->test(request.model.parameters, scales)] {
      results_.tested(request, result);
    };
  });
}

void Training::write_model(const ExportedModel& model) {
  if (summary_) return_freed_memory();
  worker_.post([this, model, scales = parts_.machine.normalisation()]() -> Worker::Completion {
    // Only the worker's thread may use the test data.
    std::optional<Evaluator>& test = parts_.evaluator;
    Status status = test ? test->align(scales) : Status();
    if (status) status = parts_.model_file.write(model, scales, test ? &test->data() : nullptr);
    if (status)
      log_debug("the model of round {} is in {}", model.round.value, parts_.model_file.path());
    return [this, status, best = parts_.model_file.best()] {
      results_.written(steady_now(), status, best);
    };
  });
}

// While writes are limited, each round is followed by another check, so that rounds close at even
// intervals.
void Training::spare_disk() {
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
        "the coordinator has reached its daily limit of disk writes, so rounds are delayed; to "
        "write more, raise writes_gb_per_day in its configuration");
  step(RoundsHeld{full_until});
}

}  // namespace signet
