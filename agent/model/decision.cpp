#include "agent/model/decision.hpp"

#include <cmath>

namespace signet {

Decision decide(const Evidence& evidence) {
  // Equally good models differ by chance, and the newer one usually suits later rows better.
  constexpr double kErrorFactorMax = 1.1, kMoreMistakesMax = 2;
  if (evidence.forced) return Decision::Take;
  if (evidence.may_be_noise) return Decision::DeclineNoise;
  if (evidence.needs_data) return Decision::Wait;
  if (!evidence.has_rival) return Decision::Take;
  if (evidence.compared < kComparedSamplesMin) {
    const bool has_shrunk =
        evidence.samples && 2 * *evidence.samples < evidence.old_samples.value_or(0);
    return has_shrunk ? Decision::DeclineFewSamples : Decision::Take;
  }
  const double mistakes =
      evidence.classifies ? kMoreMistakesMax / static_cast<double>(evidence.compared) : 0;
  return std::isfinite(evidence.error) &&
                 evidence.error <= kErrorFactorMax * evidence.old_error + mistakes
             ? Decision::Take
             : Decision::DeclineWorse;
}

}  // namespace signet
