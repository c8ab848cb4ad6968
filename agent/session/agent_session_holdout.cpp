// Evaluation of models on held-out samples.
#include <memory>
#include <utility>

#include "agent/session/agent_session.hpp"

namespace signet {

bool AgentSession::evaluates() const {
  return job_ && job_->evaluate.holdout &&
         (summary_.held_out.value_or(0) >= kGroupMin || summary_.only_recall);
}

/// At the end of the run, Pace::Slow does not delay the evaluation, because others wait for it.
bool AgentSession::may_measure(Instant now) const {
  return end_.run_is_over() ? allowance_.pace != Pace::Paused : !rests(now);
}

void AgentSession::measure_on(Instant now) {
  if (!holdout_.needs_part() || exchange_.is_open() || !may_measure(now)) return;
  // The learner must not be changed while it computes a gradient.
  if (training_ && !normalised_) return;
  pass_on_normalisation();
  holdout_.request_part();
}

void AgentSession::on(Instant now, const Measured& event) {
  if (!holdout_.add(event, summary_.held_out.value_or(0), end_.run_is_over()))
    return measure_on(now);
  end_if_final(now);
}

void AgentSession::on(Instant now, const TensorsCollected& event) {
  exchange_.report(now, event, out_.actions());
}

void AgentSession::on_message(Instant now, const Tensors& merged) {
  if (!exchange_.is_open()) return;
  exchange_.receive(merged, out_.actions());
  end_if_final(now);
  if (!ended()) measure_on(now);
}

/// True if the final parameters still have to be evaluated before the session ends. A paused board
/// does not evaluate them.
bool AgentSession::measures_final(Instant now) {
  if (!evaluates() || !may_measure(now) ||
      !holdout_.begin_final(now, *job_, run_, *replica_, !summary_.only_recall))
    return false;
  measure_on(now);
  return true;
}

/// Ends the session after the last evaluation. The coordinator may have ended already and cannot
/// trigger this.
void AgentSession::end_if_final(Instant now) {
  if (end_.run_is_over() && replica_ && !replica_bad_ &&
      replica_->next_round() == end_.final_round())
    end_when_final(now);
}

}  // namespace signet
