#include "agent/model/decision.hpp"

#include <algorithm>
#include <cmath>

namespace signet {
namespace decision_detail {

/// Equally good models differ by chance, the more so on few samples: a mean of n errors scatters by
/// about 1 / sqrt(n) of its size.
bool is_clearly_higher(double error, double other, std::size_t samples, bool classifies) {
  constexpr double kMoreErrorMax = 0.1, kMoreMistakesMax = 2;
  const auto count = static_cast<double>(samples);
  const double more = classifies ? kMoreErrorMax * other + kMoreMistakesMax / count
                                 : std::max(kMoreErrorMax, 1 / std::sqrt(count)) * other;
  return error > other + more;
}

}  // namespace decision_detail

Decision decide(const Evidence& evidence) {
  using decision_detail::is_clearly_higher;
  const Comparison &all = evidence.all, &later = evidence.later;
  if (evidence.forced) return Decision::Take;
  if (evidence.may_be_noise) return Decision::DeclineNoise;
  if (evidence.needs_data) return Decision::Wait;
  if (!evidence.has_rival) return Decision::Take;
  if (all.samples < kComparedSamplesMin) {
    const bool has_shrunk =
        evidence.samples && 2 * *evidence.samples < evidence.old_samples.value_or(0);
    return has_shrunk ? Decision::DeclineFewSamples : Decision::Take;
  }
  if (!std::isfinite(all.error)) return Decision::DeclineWorse;
  // The newer of two similar models usually suits later rows better.
  if (!is_clearly_higher(all.error, all.old_error, all.samples, evidence.classifies))
    return Decision::Take;
  // After a lasting change, most of a log shows a past that only the old model fits.
  return later.samples >= kComparedSamplesMin &&
                 is_clearly_higher(later.old_error, later.error, later.samples, evidence.classifies)
             ? Decision::TakeForLaterRows
             : Decision::DeclineWorse;
}

}  // namespace signet
