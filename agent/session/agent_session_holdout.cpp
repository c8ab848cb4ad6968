// Evaluation of models on held-out samples.
#include <memory>
#include <utility>

#include "agent/session/agent_session.hpp"

namespace signet {

bool AgentSession::holds_out() const {
  return job_ && job_->evaluate.holdout && summary_.held_out.value_or(0) >= kGroupMin;
}

/// At the end of the run, Pace::Slow does not delay the evaluation, because others wait for it.
bool AgentSession::may_measure(Instant now) const {
  return final_.goodbye ? allowance_.pace != Pace::Paused : !rests(now);
}

/// Copies the current parameters, because the replica changes during the evaluation.
void AgentSession::begin_measuring() {
  if (!holds_out()) return;
  const auto x = replica_->parameters();
  measuring_ = {std::make_shared<const std::vector<float>>(x.begin(), x.end()),
                {run_, replica_->next_round(), replica_->digest(), {}}};
}

void AgentSession::measure_on(Instant now) {
  if (!measuring_ || measuring_now_ || exchange_.is_open() || !may_measure(now)) return;
  // The learner must not be changed while it computes a gradient.
  if (training_ && !normalised_) return;
  if (!std::exchange(normalised_, true)) out_->emplace_back(UseNormalisation{normalisation_});
  measuring_now_ = true;
  out_->emplace_back(
      Measure{measuring_->parameters, static_cast<std::size_t>(measuring_->result.sums.samples)});
}

void AgentSession::on(Instant now, const Measured& event) {
  measuring_now_ = false;
  // The result of an earlier evaluation, which is no longer needed.
  if (!measuring_ || event.parameters != measuring_->parameters) return measure_on(now);
  HoldoutSums& sums = measuring_->result.sums;
  sums.add(event.sums);
  if (sums.samples < *summary_.held_out && event.sums.samples > 0) return measure_on(now);
  if (sums.samples >= kGroupMin) send(measuring_->result);
  // A result from before the end does not count: a restarted coordinator no longer has it.
  if (final_.goodbye) measured_ = measuring_->result.digest;
  measuring_.reset();
  end_if_final(now);
}

void AgentSession::on(Instant now, const TensorsCollected& event) {
  exchange_.report(now, event, *out_);
}

void AgentSession::on_message(Instant now, const Tensors& merged) {
  if (!exchange_.is_open()) return;
  exchange_.receive(merged, *out_);
  end_if_final(now);
  if (!ended_) measure_on(now);
}

/// True if the final parameters still have to be evaluated before the session ends. A paused board
/// does not evaluate them.
bool AgentSession::measures_final(Instant now) {
  const std::uint64_t digest = replica_->digest();
  if (!holds_out() || !may_measure(now) || measured_ == digest) return false;
  if (!measuring_ || measuring_->result.digest != digest) begin_measuring();
  measure_on(now);
  return true;
}

/// Ends the session after the last evaluation. The coordinator may have ended already and cannot
/// trigger this.
void AgentSession::end_if_final(Instant now) {
  if (final_.goodbye && replica_ && !replica_bad_ &&
      replica_->next_round() == final_.goodbye->round)
    end_when_final(now);
}

}  // namespace signet
