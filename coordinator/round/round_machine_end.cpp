// Stop conditions and the end of a run.
#include <algorithm>
#include <utility>

#include "coordinator/round/round_machine.hpp"
#include "core/model/accuracy.hpp"

namespace signet {

namespace {

constexpr std::uint64_t kEmptyRoundsMax = 100;
constexpr Duration kGoodbyeWait = std::chrono::seconds(10);  // minimum

}  // namespace

Instant RoundMachine::wall_end() const {
  return job_.stop.wall_time ? clock_.reaches(*job_.stop.wall_time) : kNever;
}

// A round with fewer agents than the quorum waits, for example at night when all of them pause.
// This time does not count as training time.
bool RoundMachine::rounds_can_close(Instant now) const {
  return phase_ == Phase::Voting && !expected_.waits(now) &&
         roster_.ready_count() - roster_.pausing_count() >= job_.round.quorum;
}

void RoundMachine::check_stop(Instant now) {
  if (phase_ != Phase::Voting) return;
  if (replica_.next_round().value >= job_.stop.rounds)
    return begin_finish(now, counted(replica_.next_round().value, "round") + " done");
  if (now >= wall_end()) return begin_finish(now, "wall time is over");
  // Includes evaluations before a restart, because agents may know already that the run is over.
  if (job_.stop.target_accuracy && best_.score >= job_.stop.target_accuracy)
    return begin_finish(now, "target accuracy reached");
  if (job_.stop.patience && best_.since >= *job_.stop.patience)
    return begin_finish(now, std::string("no better test ") +
                                 (has_accuracy(job_.model.loss) ? "accuracy" : "loss") + " in " +
                                 std::to_string(*job_.stop.patience) + " evaluations");
  if (rounds_without_step_ >= kEmptyRoundsMax) {
    summary_.diverged = true;
    begin_finish(now, "too few agents could vote for " + counted(kEmptyRoundsMax, "round") +
                          ": training has diverged");
  }
}

void RoundMachine::begin_finish(Instant now, std::string why) {
  phase_ = Phase::Finishing;
  finishing_since_ = now;
  summary_.why = std::move(why);
  summary_.next_round = replica_.next_round();
  summary_.digest = replica_.digest();
  summary_.elapsed_s = elapsed_s(now);
  summary_.agents = roster_.live_count();
  save_snapshot();
  judging_.reset();
  if (job_.evaluate.holdout) expect_judgements(now);  // agents evaluate the final parameters
  if (merger_.tensors()) merger_.open_final(now, catch_up_.freeze(replica_));
  publish(final_goodbye());
  try_finish(now);
}

// A board that computes a gradient confirms the end after it, and sends heartbeats meanwhile. It
// gets as much time as in a round.
Instant RoundMachine::goodbyes_until() const {
  const Duration least = std::max(kGoodbyeWait, job_.round.heartbeat * 5 / 2);
  const bool busy = std::ranges::any_of(
      roster_.participants(), [](const Member* member) { return member->live && member->busy; });
  return finishing_since_ + (busy ? std::max(least, job_.round.deadline_max) : least);
}

void RoundMachine::try_finish(Instant now) {
  finish_until_ = goodbyes_until();
  // After a restart, agents that are not back yet may lack the last update.
  const bool somebody = roster_.live_count() > 0 || expected_.waits(now);
  if (somebody && now < finish_until_) return;
  finish();
}

}  // namespace signet
