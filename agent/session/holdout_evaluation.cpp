#include "agent/session/holdout_evaluation.hpp"

namespace signet {

void HoldoutEvaluation::begin(RunId run, const Replica& replica) {
  const auto x = replica.parameters();
  parameters_ = std::make_shared<const std::vector<float>>(x.begin(), x.end());
  result_ = {run, replica.next_round(), replica.digest(), {}};
}

bool HoldoutEvaluation::begin_final(RunId run, const Replica& replica) {
  if (final_digest_ == replica.digest()) return false;
  if (!is_open() || result_.digest != replica.digest()) begin(run, replica);
  return true;
}

void HoldoutEvaluation::cancel() {
  parameters_.reset();
  final_digest_.reset();
}

void HoldoutEvaluation::request_part() {
  busy_ = true;
  out_.add(Measure{parameters_, static_cast<std::size_t>(result_.sums.samples)});
}

bool HoldoutEvaluation::add(const Measured& part, std::uint64_t held_out, bool run_is_over) {
  busy_ = false;
  if (!is_open() || part.parameters != parameters_) return false;  // of an earlier evaluation
  result_.sums.add(part.sums);
  if (result_.sums.samples < held_out && part.sums.samples > 0) return false;
  if (result_.sums.samples >= kGroupMin) out_.send(result_);
  if (run_is_over) final_digest_ = result_.digest;
  parameters_.reset();
  return true;
}

}  // namespace signet
