#include "coordinator/round/run_end.hpp"

#include <algorithm>
#include <utility>

#include "core/base/text.hpp"
#include "core/job/result_stops.hpp"
#include "core/model/spec.hpp"

namespace signet {

namespace {

constexpr std::uint64_t kEmptyRoundsMax = 100;

}  // namespace

Instant RunEnd::wall_end() const {
  return run_.job.stop.wall_time ? clock_.reaches(*run_.job.stop.wall_time) : kNever;
}

std::optional<std::string> RunEnd::stop_condition(Instant now, const BestEvaluation& best) {
  if (const std::uint64_t done = run_.replica.next_round().value; done >= run_.job.stop.rounds)
    return counted(done, "round") + " done" +
           (done < rounds_max_ ? "; ended early, because the result had stopped improving" : "");
  if (now >= wall_end()) return "wall time is over";
  // Includes evaluations before a restart, because agents may know already that the run is over.
  const bool result_counts = stops_by_result(run_.job);
  if (result_counts && run_.job.stop.target_accuracy && best.score >= run_.job.stop.target_accuracy)
    return "target accuracy reached";
  if (result_counts && run_.job.stop.patience && best.since >= *run_.job.stop.patience)
    return std::string("no better test ") +
           (has_accuracy(run_.job.model.loss) ? "accuracy" : "loss") + " in " +
           std::to_string(*run_.job.stop.patience) + " evaluations";
  if (budget_spent_) {
    summary_.declined = run_.replica.next_round() == RoundId{0};  // the run has no model
    return "the boards have spent their privacy budget";
  }
  if (rounds_without_step_ >= kEmptyRoundsMax) {
    summary_.diverged = true;
    return "too few agents could vote for " + counted(kEmptyRoundsMax, "round") +
           ": training has diverged";
  }
  if (obstacle_.empty()) return std::nullopt;
  summary_.stopped = true;
  return obstacle_;
}

bool RunEnd::begin_if_due(Instant now, const BestEvaluation& best) {
  const auto why = stop_condition(now, best);
  if (why) begin(now, *why);
  return why.has_value();
}

void RunEnd::interrupt(Instant now) {
  summary_.stopped = true;
  begin(now, "stopped");
}

void RunEnd::give_up(Instant now, std::string why) {
  summary_.declined = true;
  begin(now, std::move(why));
}

void RunEnd::begin(Instant now, std::string why) {
  since_ = now;
  summary_.why = std::move(why);
  summary_.next_round = run_.replica.next_round();
  summary_.digest = run_.replica.digest();
  summary_.elapsed_s = elapsed_s(now);
  summary_.agents = run_.roster.live_count();
}

Goodbye RunEnd::goodbye(RoundId best) const {
  return {run_.id,
          GoodbyeReason::Finished,
          summary_.why,
          run_.replica.next_round(),
          run_.replica.digest(),
          0,
          0,
          best};
}

bool RunEnd::confirm(const std::string& name, const Goodbye& goodbye) {
  if (run_.phase != RunPhase::Finishing) return false;
  // Without keys, anybody can invent names.
  if (left_.size() < kAgentsMax) left_.insert(name);
  if (goodbye.reason != GoodbyeReason::Finished || goodbye.round != run_.replica.next_round() ||
      goodbye.run != run_.id)
    return false;
  ++(goodbye.digest == run_.replica.digest() ? summary_.confirmed : summary_.different);
  return true;
}

// A board that computes a gradient confirms the end after it, and sends heartbeats meanwhile. It
// gets as much time as in a round, or as its last evaluation may take.
bool RunEnd::waits(Instant now, bool absent) {
  const Duration least = std::max(kGoodbyeWaitMin, run_.job.round.heartbeat * 5 / 2);
  until_ = since_ + least;
  // Not before it matters, because each goodbye would visit all agents.
  if (now >= until_)
    for (const Member* member : run_.roster.participants()) {
      const std::uint64_t held_out = summary_.stopped ? 0 : member->data.held_out.value_or(0);
      if (member->live() && member->board.busy)
        until_ = std::max(until_, since_ + evaluation_deadline(run_.job, held_out));
    }
  return (run_.roster.live_count() > 0 || absent) && now < until_;
}

}  // namespace signet
