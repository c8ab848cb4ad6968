// Evaluation of models on held-out samples.
#include <memory>
#include <utility>

#include "agent/session/agent_session.hpp"

namespace signet {

bool AgentSession::evaluates() const {
  return job_ && job_->evaluate.holdout &&
         (summary_.held_out.value_or(0) >= kGroupMin || summary_.only_recall);
}

/// No round is left that could wait for a board whose pause begins after its last vote. It finishes
/// its work, or the run would lose the recall of its classes.
bool AgentSession::pauses_evaluation() const {
  const bool has_trained_to_end = end_.run_is_over() && trained_until_ >= end_.final_round();
  const bool is_built_in = job_ && external_parameters(job_->model) == 0;
  return allowance_.pace == Pace::Paused && !(has_trained_to_end && is_built_in);
}

/// A slowed board does not rest here, because only a complete evaluation can choose a run's model.
void AgentSession::measure_on() {
  if (!holdout_.needs_part() || exchange_.is_open() || pauses_evaluation()) return;
  // The learner must not be changed while it computes a gradient.
  if (training_ && !normalised_) return;
  pass_on_normalisation();
  holdout_.request_part();
}

void AgentSession::on(Instant now, const Measured& event) {
  if (!holdout_.add(event, summary_.held_out.value_or(0), end_.run_is_over())) return measure_on();
  end_if_final(now);
}

void AgentSession::on(Instant now, const TensorsCollected& event) {
  exchange_.report(now, event, out_.actions());
}

void AgentSession::on_message(Instant now, const Tensors& merged) {
  if (!exchange_.is_open()) return;
  const bool has_waited = exchange_.lacks_constants();
  exchange_.receive(merged, out_.actions());
  exchange_.fetch_constants(now, download_);
  if (has_waited) return go_on_with_tensors(now);
  end_if_final(now);
  if (!ended()) measure_on();
}

/// Does what had to wait for the constants of an external model.
void AgentSession::go_on_with_tensors(Instant now) {
  if (end_.run_is_over()) {
    end_if_final(now);
  } else {
    advance(now);
  }
  if (!ended()) measure_on();
}

/// True if the final parameters still have to be evaluated before the session ends.
bool AgentSession::measures_final(Instant now) {
  if (!evaluates() || pauses_evaluation() ||
      !holdout_.begin_final(now, *job_, run(), *replica(), !summary_.only_recall))
    return false;
  measure_on();
  return true;
}

/// Ends the session after the last evaluation. The coordinator may have ended already and cannot
/// trigger this.
void AgentSession::end_if_final(Instant now) {
  if (end_.run_is_over() && replica() && !sync_.is_wrong() &&
      replica()->next_round() == end_.final_round())
    end_when_final(now);
}

}  // namespace signet
