#include "core/optim/controllers/guarded_rate.hpp"

namespace signet {

float GuardedRate::rate(const RoundStatistics& s) {
  const double factor = s.carried ? 2 : 1;
  if (!measured_)
    return usable_rate(factor * prior(s) * (open_ ? warm_up(s.round) : cosine(s.round)));
  const double wanted = measure(s);
  if (wanted > 0) {
    // The newest value has weight 1 / n at first, a plain mean, and 1 / kMemory later.
    seen_ += 1;
    const double memory = s.switching ? kMemoryAtSwitch : kMemory;
    mean_log_ += (std::log(wanted) - mean_log_) / std::min(seen_, memory);
  } else if (!s.carried || seen_ == 0) {
    return 0;
  }
  const double mean = std::exp(mean_log_);
  const double bounded = s.carried ? mean : std::min(wanted, mean);
  double both = rms_ > 0 ? std::sqrt(bounded * prior(s)) : bounded;
  if (s.loss > 0 && s.local > 0) {
    if (has_probed()) {
      both = std::min(both, kLossShare * std::max(s.loss, first_loss_) / s.local);
    } else if (given_start_) {
      both = std::min(both, kLossShare * s.loss / s.local);
    } else if (corrects_ && rms_ > 0) {
      adapt_correction(factor * std::sqrt(mean * prior(s)) * warm_up(s.round), s);
    }
  }
  return usable_rate(correction_ * factor * both * warm_up(s.round) *
                     (open_ ? 1.0 : anneal(s.round, rounds_)));
}

}  // namespace signet
