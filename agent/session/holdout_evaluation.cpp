#include "agent/session/holdout_evaluation.hpp"

#include <algorithm>

namespace signet {

void HoldoutEvaluation::keep_best(RoundId round) {
  if (best_.header.round != round) best_ = last_.header.round == round ? last_ : KeptModel();
}

void HoldoutEvaluation::begin(const Job& job, RunId run, const Replica& replica) {
  const auto x = replica.parameters();
  parameters_ = std::make_shared<const std::vector<float>>(x.begin(), x.end());
  result_ = {run, replica.next_round(), replica.digest(), {}};
  if (job.training.adapt) last_ = {result_, parameters_};
  adapts_until_.reset();
}

bool HoldoutEvaluation::begin_final(Instant now, const Job& job, RunId run, const Replica& replica,
                                    bool holds_out) {
  if (final_digest_ == replica.digest()) return false;
  if (!is_open() || current_digest() != replica.digest()) begin(job, run, replica);
  if (job.training.adapt && holds_out && !adapts_until_)
    adapts_until_ = now + std::max(kGoodbyeWaitMin, job.round.deadline_max) / 2;
  return true;
}

bool HoldoutEvaluation::expire(Instant now) {
  if (!is_open() || !result_.adapted || now < adapts_until_) return false;
  out_.note(NoteLevel::Info,
            "the evaluation of the adapted model is skipped, because it takes too long");
  final_digest_ = current_digest();
  parameters_.reset();
  return true;
}

void HoldoutEvaluation::cancel() {
  parameters_.reset();
  final_digest_.reset();
  last_ = best_ = {};
}

void HoldoutEvaluation::request_part() {
  busy_ = true;
  out_.add(Measure{parameters_, static_cast<std::size_t>(result_.sums.samples), result_.adapted});
}

bool HoldoutEvaluation::add(const Measured& part, std::uint64_t held_out, bool run_is_over) {
  busy_ = false;
  if (!is_open() || part.parameters != parameters_) return false;  // of an earlier evaluation
  result_.sums.add(part.sums);
  if (!result_.adapted && result_.sums.samples < held_out && part.sums.samples > 0) return false;
  if (result_.sums.samples >= kGroupMin) out_.send(result_);
  if (run_is_over && adapts_until_ && !result_.adapted) {
    result_.sums = {};
    result_.adapted = true;
    return false;
  }
  if (result_.adapted && best_.parameters && best_.header.round < result_.round) {
    parameters_ = best_.parameters;
    result_ = best_.header;
    result_.adapted = true;
    return false;
  }
  if (run_is_over) final_digest_ = current_digest();
  parameters_.reset();
  return true;
}

}  // namespace signet
