// Whether the model is any good.
#include <utility>

#include "coordinator/daemon/daemon.hpp"
#include "core/platform/log.hpp"

namespace signet {

Status CoordinatorDaemon::restore_quality() {
  const auto bytes = parts_.store.blob(Blob::Quality);
  if (!bytes) return bytes.error();
  auto quality = read_quality(*bytes);
  if (!quality) return quality.error();
  quality_.restore(std::move(*quality));
  return {};
}

void CoordinatorDaemon::save_quality() {
  const Bytes bytes = saved_quality(quality_.quality(parts_.machine));
  if (auto done = parts_.store.save_blob(Blob::Quality, bytes); !done)
    log_warning("the evaluation results were not saved: {}", done.error().message);
}

CoordinatorDaemon::TestResult CoordinatorDaemon::test_result(
    const Normalisation& normalisation) const {
  const Evaluator& evaluator = *parts_.evaluator;
  const auto& names = normalisation.classes.empty() ? job_.data.class_names : normalisation.classes;
  TestResult result{evaluator.quality(names)};
  if (evaluator.classes().size() > kCountedClassesMax) return result;
  result.confusion = evaluator.confusion();
  result.classes = class_answers(evaluator.classes(), result.confusion, names);
  return result;
}

void CoordinatorDaemon::add_test(RoundId round, TestResult result) {
  quality_.add_test(round, std::exchange(result.quality, {}));
  tested_ = std::move(result);
  results_changed_ = true;
}

// This is no evaluation of the run: it selects no model, and does not count for stop.patience.
void CoordinatorDaemon::evaluate_start() {
  const RoundMachine& machine = parts_.machine;
  if (job_.start.empty() || !parts_.evaluator || !machine.begun() ||
      machine.replica().next_round() != RoundId{0} || std::exchange(start_evaluated_, true))
    return;
  const auto x = machine.replica().parameters();
  worker_.post([this, parameters = std::vector<float>(x.begin(), x.end()),
                normalisation = machine.normalisation()]() -> Worker::Completion {
    parts_.evaluator->judge(parameters, normalisation);
    return [this, result = test_result(normalisation).quality] {
      quality_.add_start(result);
      save_quality();
    };
  });
}

Quality CoordinatorDaemon::final_quality() {
  save_quality();
  return quality_.current_quality(parts_.machine);
}

}  // namespace signet
