// Describes an open run to operators and the page, and saves its results.
#include <utility>

#include "coordinator/control/answer_saved.hpp"
#include "coordinator/daemon/calendar.hpp"
#include "coordinator/daemon/training.hpp"
#include "coordinator/runs/saved_rounds.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/log.hpp"

namespace signet {

namespace {

// Results grow with the fleet, and only a killed run needs those from before its end.
constexpr Duration kResultsEvery = std::chrono::minutes(1);

}  // namespace

RunFigures Training::figures(Instant now) const {
  const Traffic traffic = parts_.transport.traffic();
  const KeptModel best = results_.better_model().value_or(KeptModel());
  return {.bytes_up = traffic.received,
          .bytes_down = traffic.sent,
          .unframed = traffic.refused,
          .uptime = now - parts_.started,
          .written = written_,
          .writes_per_day = parts_.budget.per_day(),
          .quality = results_.quality(),
          .model = results_.model_path(),
          .best_model = best.path,
          .best = best.score,
          .outcome = results_.over() ? saved_state(results_.ending().how) : RunStatus::Unknown,
          .problem = problem(),
          .id = parts_.id,
          .serving = parts_.serving,
          .tested = results_.tested_classes(),
          .differences = differences_,
          .model_outcome = results_.outcome(),
          .offered_model = results_.offered_model(),
          .traffic = traffic_count().of_board(traffic)};
}

StatusAnswer Training::status(Instant now) const {
  StatusAnswer answer = answer_status(parts_.machine, figures(now), now);
  add_saved(saved_results_, answer);
  return answer;
}

AgentsAnswer Training::agents(std::string_view after, Instant now) const {
  AgentsAnswer answer = answer_agents(parts_.machine, parts_.fleet, after, now);
  add_saved(saved_results_, answer.agents);
  return answer;
}

Result<RoundRows> Training::rounds(RoundId first) {
  return saved_rounds(parts_.store, first, kRoundsPerAnswer);
}

// A name that is only known from before the last restart can be reused.
bool Training::has_taken_part(const std::string& name) const {
  const auto& members = parts_.machine.roster().members();
  const auto found = members.find(name);
  return found != members.end() && !found->second.peer().empty();
}

/// Also publishes the final state, for browsers that ask later.
void Training::show_page() {
  if (parts_.page == nullptr) return;
  const Instant now = steady_now();
  const bool last = summary_ && is_over();
  if (!last && !parts_.page->due(now)) return;
  const Enrolment* fleet = parts_.fleet;
  last ? parts_.page->show_last(parts_.machine, fleet, figures(now), now)
       : parts_.page->show(parts_.machine, fleet, figures(now), now);
}

Status Training::restore_board_results() {
  auto results = saved_results(parts_.store);
  if (!results) return results.error();
  saved_results_ = std::move(*results);
  saved_traffic_ = saved_results_.status.traffic;
  boards_at_opening_ = saved_results_.boards;
  if (parts_.page == nullptr) return {};
  parts_.page->remember(saved_results_);
  parts_.page->count_from(boards_at_opening_);
  return {};
}

/// After a new evaluation by boards, their saved scores are those of another model.
void Training::forget_board_scores() {
  if (saved_results_.boards.empty()) return;
  saved_results_.boards.clear();
  if (parts_.page != nullptr) parts_.page->remember(saved_results_);
}

void Training::save_board_results() {
  const Instant now = steady_now();
  results_changed_ = false;
  // A finished run that is started again has nothing to add.
  if (results_.repeats_end() && rounds_ == 0) return;
  if (results_.has_evaluated()) next_results_ = now + kResultsEvery;
  std::vector<AgentAnswer> boards = all_agents([&](std::string_view after) {
    return answer_agents(parts_.machine, parts_.fleet, after, now, true);
  });
  add_saved(saved_results_, boards);
  add_earlier_answers(boards_at_opening_, boards);
  const std::int64_t time =
      rounds_ > 0 || saved_results_.time == 0 ? unix_time() : saved_results_.time;
  saved_results_ = {time, status(now), board_results(boards)};
  if (auto done = parts_.store.save_blob(Blob::Results, pack_results(saved_results_)); !done)
    log_warning("the results of the boards were not saved: {}", done.error().message);
}

}  // namespace signet
