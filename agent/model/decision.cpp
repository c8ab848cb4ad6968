#include "agent/model/decision.hpp"

#include <algorithm>
#include <cmath>

#include "core/base/margins.hpp"

namespace signet {
namespace decision_detail {

/// The newer of two similar models usually suits later rows better.
bool does_harm(const Evidence& evidence) {
  constexpr double kGrossShare = 0.2;
  const Comparison& compared = evidence.compared;
  if (!std::isfinite(compared.error)) return true;
  if (evidence.has_periods)
    return compared.error > kGrossShare && is_much_higher(compared.error, compared.old_error);
  const bool classifies = !compared.mistakes.classes.empty();
  if (classifies) return has_too_many_mistakes_for_board(compared.mistakes, compared.old_mistakes);
  return compared.is_of_trainer
             ? is_much_higher_loss(compared.error, compared.old_error, compared.first_loss)
             : is_much_higher(compared.error, compared.old_error);
}

Decision follow_others(OfferReview review) {
  if (review == OfferReview::Open) return Decision::WaitForOthers;
  return review == OfferReview::Declined ? Decision::DeclineLikeOthers : Decision::Take;
}

bool is_far_above(double good_night, double error, const Mistakes& mistakes,
                  const Comparison& compared) {
  if (!mistakes.classes.empty()) return has_far_more_mistakes(mistakes, good_night);
  return compared.is_of_trainer ? is_far_higher_loss(error, good_night, compared.first_loss)
                                : is_far_higher(error, good_night);
}

}  // namespace decision_detail

bool is_worse_night(const Evidence& evidence) {
  using namespace decision_detail;
  const Comparison& compared = evidence.compared;
  if (!evidence.is_compared() || !evidence.good_night || !evidence.tonight) return false;
  const double good = *evidence.good_night, now = *evidence.tonight;
  const bool is_new_far = is_far_above(good, now, compared.mistakes, compared);
  // Wrong rows can be learned too, so a better new model ends no hold.
  if (!is_new_far && !evidence.is_holding) return false;
  if (is_new_far && !does_harm(evidence)) return true;
  // If the old model is still right, the fault is the new model's, and not that of the rows.
  const double old =
      compared.is_of_trainer ? compared.old_error : now * compared.old_error / compared.error;
  return is_far_above(good, old, compared.old_mistakes, compared);
}

Decision decide(const Evidence& evidence) {
  using namespace decision_detail;
  if (evidence.forced) return Decision::Take;
  if (evidence.may_be_noise) return Decision::DeclineNoise;
  if (evidence.needs_data) return Decision::Wait;
  if (!evidence.has_rival) return follow_others(evidence.review);
  if (!evidence.is_compared()) {
    // A model of what is left of the log must not replace one that still works.
    const bool has_shrunk =
        evidence.samples && 2 * *evidence.samples < evidence.old_samples.value_or(0);
    return has_shrunk && !evidence.old_is_useless ? Decision::DeclineFewSamples
                                                  : follow_others(evidence.review);
  }
  if (does_harm(evidence)) return Decision::DeclineWorse;
  return is_worse_night(evidence) ? Decision::DeclineWorseNight : Decision::Take;
}

}  // namespace signet
