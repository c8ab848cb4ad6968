// Describes an open run to operators and the page, and saves its results.
#include <utility>

#include "coordinator/control/answer_saved.hpp"
#include "coordinator/daemon/calendar.hpp"
#include "coordinator/daemon/daemon.hpp"
#include "coordinator/runs/saved_rounds.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/log.hpp"

namespace signet {

namespace {

// Results grow with the fleet, and only a killed run needs those from before its end.
constexpr Duration kResultsEvery = std::chrono::minutes(1);

}  // namespace

RunFigures CoordinatorDaemon::figures(Instant now) const {
  const Traffic traffic = parts_.transport.traffic();
  const ModelScore best = better_model_ ? better_model_->score() : ModelScore();
  return {.test_accuracy = accuracy_,
          .bytes_up = traffic.received,
          .bytes_down = traffic.sent,
          .unframed = traffic.refused,
          .uptime = now - parts_.started,
          .test_loss = loss_,
          .model = model_path_,
          .written = written_,
          .writes_per_day = parts_.budget.per_day(),
          .quality = quality_.quality(parts_.machine),
          .id = parts_.id,
          .serving = parts_.serving,
          .test_classes = tested_.classes,
          .test_confusion = tested_.confusion,
          .differences = differences_,
          .best_model = better_model_ ? better_model_->path : "",
          .best_accuracy = best.accuracy,
          .best_loss = best.loss};
}

StatusAnswer CoordinatorDaemon::status(Instant now) const {
  StatusAnswer answer = answer_status(parts_.machine, figures(now), now);
  add_saved(results_, answer);
  return answer;
}

AgentsAnswer CoordinatorDaemon::agents(std::string_view after, Instant now) const {
  AgentsAnswer answer = answer_agents(parts_.machine, parts_.operators.fleet(), after, now);
  add_saved(results_, answer.agents);
  return answer;
}

Result<RoundRows> CoordinatorDaemon::rounds(RoundId first) {
  return saved_rounds(parts_.store, first, kRoundsPerAnswer);
}

// A name that is only known from before the last restart can be reused.
bool CoordinatorDaemon::has_taken_part(const std::string& name) const {
  const auto& members = parts_.machine.roster().members();
  const auto found = members.find(name);
  return found != members.end() && !found->second.peer.empty();
}

void CoordinatorDaemon::fleet_changed(const CoordinatorEvent& event) {
  if (!summary_ && !failed_) step(event);
}

/// Also publishes the final state, for browsers that ask later.
void CoordinatorDaemon::show_page() {
  if (parts_.page == nullptr) return;
  const Instant now = steady_now();
  const bool last = summary_.has_value();
  if (!last && !parts_.page->due(now)) return;
  const Enrolment* fleet = parts_.operators.fleet();
  last ? parts_.page->show_last(parts_.machine, fleet, figures(now), now)
       : parts_.page->show(parts_.machine, fleet, figures(now), now);
}

void CoordinatorDaemon::find_best_model() {
  better_model_ = best_model();
  if (better_model_ && better_model_->path == model_path()) better_model_.reset();
}

Status CoordinatorDaemon::restore_results() {
  auto results = saved_results(parts_.store);
  if (!results) return results.error();
  results_ = std::move(*results);
  if (parts_.page != nullptr) parts_.page->remember(results_);
  find_best_model();
  return {};
}

void CoordinatorDaemon::save_results() {
  const Instant now = steady_now();
  results_changed_ = false;
  if (summary_) {
    find_best_model();
    show_page();
  }
  // A finished run that is started again has nothing to add.
  if (repeats_end() && rounds_ == 0) return;
  const bool evaluated = loss_.has_value();
  if (evaluated) next_results_ = now + kResultsEvery;
  results_ = {
      rounds_ > 0 || results_.time == 0 ? unix_time() : results_.time, status(now),
      board_results(all_agents([&](std::string_view after) { return agents(after, now); }))};
  if (auto done = parts_.store.save_blob(Blob::Results, pack_results(results_)); !done)
    log_warning("the results of the boards were not saved: {}", done.error().message);
}

}  // namespace signet
