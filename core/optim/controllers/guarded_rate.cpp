#include "core/optim/controllers/guarded_rate.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <optional>

#include "core/optim/rate_parts/constant_rate.hpp"
#include "core/optim/rate_parts/saved_state.hpp"
#include "core/optim/rate_parts/usable_rate.hpp"

namespace signet {

// The formula of docs/voting.md, with a correction c, a measured rate m and a constant rate p:
//
//   rate = c_k x sqrt(m_k p_k) x warm-up x anneal        doubled with a carry
float GuardedRate::rate(const RoundStatistics& s) {
  if (measured_.seen == 0) first_loss_ = s.loss;
  const std::optional<double> m = measured_.next(s);
  if (!m) return 0;
  const bool probed = measured_.equation.has_probed();
  const double p = constant_rate(reach_of_gradients(s, probed), rms_, schedule_.length(s));
  const double warm_up = probed ? schedule_.long_warm_up(s.round) : schedule_.warm_up(s.round);
  const double carry = carry_factor(s);

  double step = rms_ > 0 ? std::sqrt(*m * p) : *m;  // a start from zeros has no p
  switch (step_limit(s)) {
    case StepLimit::None: break;
    case StepLimit::Loss: step = std::min(step, loss_cap(s.loss, s)); break;
    case StepLimit::FirstLoss:
      step = std::min(step, loss_cap(std::max(s.loss, first_loss_), s));
      break;
    case StepLimit::Correction:
      correction_.adapt(carry * std::sqrt(measured_.mean() * p) * warm_up, rms_, s);
      break;
  }
  return usable_rate(correction_.value * carry * step * warm_up * schedule_.anneal(s.round));
}

StepLimit GuardedRate::step_limit(const RoundStatistics& s) const {
  const bool can_judge_step = s.loss > 0 && s.local > 0;
  if (!can_judge_step) return StepLimit::None;
  if (measured_.equation.has_probed()) return StepLimit::FirstLoss;
  if (start_ == StartKind::GivenWithCarry) return StepLimit::Loss;
  const bool is_random_network = start_ == StartKind::Random && !measured_.equation.is_probed();
  return is_random_network && rms_ > 0 ? StepLimit::Correction : StepLimit::None;
}

// A correction of 1 is left out, so that versions without a correction can read the state.
void GuardedRate::layout(auto& self, auto& state) {
  state.numbers(self.measured_.seen, self.measured_.mean_log, self.rms_);
  state.part(self.measured_.equation);
  if (self.measured_.equation.is_probed())
    state.optional_number(self.first_loss_,
                          {.omitted = 0, .most = std::numeric_limits<double>::infinity()});
  else
    state.optional_number(self.correction_.value, {.omitted = 1, .most = 1});
}

Bytes GuardedRate::state() const {
  return write_rate_state(*this);
}

Status GuardedRate::restore(ByteView state) {
  return read_rate_state(*this, state);
}

}  // namespace signet
