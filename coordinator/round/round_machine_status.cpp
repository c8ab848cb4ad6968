// The state of a run for other modules.
#include <algorithm>
#include <cmath>

#include "coordinator/round/round_machine.hpp"
#include "core/base/short_number.hpp"
#include "core/data/names.hpp"
#include "core/rules/table.hpp"

namespace signet {

RoundStatus RoundMachine::status(Instant now) const {
  RoundStatus status;
  status.job = job_.name;
  status.rule =
      rule_->terms(replica_.next_round()).carry ? kCarryRuleName : vote_rule_type(job_).name;
  status.run = run_;
  status.phase = phase_;
  status.round = replica_.next_round();
  status.rounds = job_.stop.rounds;
  status.rounds_time = rounds_time_;
  status.agents_wanted = awaited_boards().needed();
  status.quorum = job_.round.quorum;
  status.opened = round_.opened;
  if (phase_ == Phase::Voting)
    status.deadline = hold_.is_holding() ? hold_.until() : round_.deadline;
  status.deadline_length = deadline_length_;
  if (admission_.expected().waits(now)) {
    status.expected = admission_.expected().count();
    status.expected_until = admission_.expected().until();
  }
  if (now < held_until_) status.held_until = held_until_;
  status.heartbeat = job_.round.heartbeat;
  status.refused = out_.refused();
  if (const SharedUpdate last = catch_up_.last()) status.rate = last->rate;
  if (!std::isnan(last_loss_)) status.train_loss = last_loss_;
  status.loss_ratio = data_.loss_ratio();
  if (privacy_) {
    status.privacy_epsilon = privacy_->epsilon;
    status.privacy_delta = privacy_->delta;
    // A board that has restarted may have spent more than its rounds.
    status.privacy_spent = std::max(privacy_->epsilon_after(status.round.value),
                                    std::min(epsilon_reported_, privacy_->epsilon));
  }
  const bool over = phase_ == Phase::Finishing || phase_ == Phase::Done;
  status.elapsed_s = over ? end_.summary().elapsed_s : end_.elapsed_s(now);
  status.why_ended = end_.summary().why;
  return status;
}

std::string RoundMachine::class_name(std::size_t label) const {
  const bool gathered = normalisation_ && !normalisation_->classes.empty();
  const auto& names = gathered ? normalisation_->classes : job_.data.class_names;
  return label < names.size() ? names[label] : std::to_string(label);
}

std::string RoundMachine::status_line() const {
  std::string text = "round " + std::to_string(replica_.next_round().value) + " of " +
                     std::to_string(job_.stop.rounds);
  if (const auto& names = awaited_boards().names(); !names.empty())
    return "waiting for the data of " + names_text({names.begin(), names.end()});
  if (phase_ == Phase::Gathering)
    return "waiting for agents: " + std::to_string(roster_.ready_count()) + " of " +
           std::to_string(awaited_boards().needed()) + " are ready";
  if (phase_ == Phase::Finishing)
    return "the run is over (" + end_.summary().why + "); waiting for agents to confirm the model";
  if (phase_ == Phase::Voting) {
    if (!std::isnan(last_loss_)) text += ", loss " + short_number(last_loss_);
    text += ", " + std::to_string(roster_.answered_count()) + " of " +
            std::to_string(roster_.live_count()) + " agents answered";
  }
  return text;
}

}  // namespace signet
