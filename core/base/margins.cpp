#include "core/base/margins.hpp"

#include <algorithm>
#include <cmath>
#include <optional>

namespace signet {
namespace margins_detail {

constexpr double kNegligibleShare = 0.01;

/// How much more accurate `a` is than `b`; none unless both are classifiers.
std::optional<double> accuracy_lead(const ModelScore& a, const ModelScore& b) {
  if (a.balanced_accuracy && b.balanced_accuracy)
    return *a.balanced_accuracy - *b.balanced_accuracy;
  return a.accuracy && b.accuracy ? std::optional(*a.accuracy - *b.accuracy) : std::nullopt;
}

bool exceeds(double value, double other, double share) {
  return !(value <= other + share * std::abs(other));
}

}  // namespace margins_detail

bool is_far_higher(double error, double good) {
  constexpr double kFactor = 4;
  return good > 0 && error > kFactor * good;
}

bool is_far_higher_loss(double loss, double good, std::optional<double> first) {
  constexpr double kShareOfFirst = 0.02, kShareOfFall = 0.25;
  if (good > 0) return is_far_higher(loss, good) && loss > good + kShareOfFirst * first.value_or(0);
  return first > good && loss > good + kShareOfFall * (*first - good);
}

bool has_far_more_mistakes(const Mistakes& mistakes, double good) {
  constexpr double kForgivenInThousand = 5;
  // A night without a mistake may have been luck, so it counts as one with two.
  Mistakes all = mistakes;
  for (ClassMistakes& one : all.classes) one.wrong = one.samples;
  const double share_of_two = all.share() - all.share_beyond_chance({}, 0);
  return is_far_higher(mistakes.share_beyond_chance({}, kForgivenInThousand),
                       std::max(good, share_of_two));
}

bool is_much_higher(double error, double other) {
  return margins_detail::exceeds(error, other, 0.5);
}

bool is_much_higher_loss(double loss, double other, std::optional<double> first) {
  constexpr double kNearZero = 0.001, kRatioNearZero = 100, kShareOfFall = 0.05;
  if (other <= 0)
    return is_slightly_higher(loss, other) &&
           !(loss <= other + kShareOfFall * (first.value_or(other) - other));
  return is_much_higher(loss, other) &&
         !(loss <= std::min(other + kNearZero * first.value_or(0), kRatioNearZero * other));
}

bool has_many_more_mistakes(const Mistakes& mistakes, const Mistakes& other) {
  return is_much_higher(mistakes.share_beyond_chance(other), other.share());
}

bool has_too_many_mistakes_for_board(const Mistakes& mistakes, const Mistakes& other) {
  constexpr double kForgivenInThousand = 5;
  return is_much_higher(mistakes.share_beyond_chance(other, kForgivenInThousand), other.share());
}

// A class with one sample cannot have two mistakes.
std::uint64_t balanced_samples(std::uint64_t classes, std::uint64_t rarest) {
  return classes * std::max<std::uint64_t>(rarest, 2);
}

bool is_clearly_worse(const ModelScore& score, const ModelScore& trivial, std::uint64_t samples) {
  if (samples < 100) return false;
  if (const auto lead = margins_detail::accuracy_lead(trivial, score)) return *lead > 0.05;
  return score.mean_error && trivial.mean_error &&
         is_much_higher(*score.mean_error, *trivial.mean_error);
}

bool is_higher(double error, double other) {
  return margins_detail::exceeds(error, other, 0.1);
}

bool is_slightly_higher(double loss, double other) {
  return margins_detail::exceeds(loss, other, 0.05);
}

bool is_slightly_worse(const ModelScore& score, const ModelScore& other) {
  if (const auto lead = margins_detail::accuracy_lead(other, score)) return *lead > 0.01;
  return score.loss && other.loss && is_slightly_higher(*score.loss, *other.loss);
}

bool is_clearly_lower(double error, double trivial) {
  return error < 0.98 * trivial;
}

bool is_clearly_more_accurate(double accuracy, double trivial, std::uint64_t samples,
                              bool is_best_of_many) {
  constexpr double kStandardErrors = 1.645;  // A guess reaches them in 1 of 20 cases.
  const double standard_error = std::sqrt(trivial * (1 - trivial) / static_cast<double>(samples));
  return accuracy > trivial + (is_best_of_many ? 2 : 1) * kStandardErrors * standard_error;
}

bool is_clear_lead(double lead, double standard_error) {
  return lead > 2 * standard_error;
}

bool has_hardly_more_mistakes(const Mistakes& mistakes, const Mistakes& best) {
  constexpr double kRounding = 1e-12;
  return (1 - margins_detail::kNegligibleShare) * mistakes.share() <= best.share() ||
         mistakes.share_beyond_chance(best) <= best.share() + kRounding;
}

bool is_lead_negligible(const ModelScore& best, const ModelScore& other) {
  // A squared loss is compared in the unit of the targets.
  const bool is_squared = other.mean_error && other.rms_error();
  const auto lower = is_squared ? best.rms_error() : best.loss;
  const auto error = is_squared ? other.rms_error() : other.loss;
  return lower && error && *error - margins_detail::kNegligibleShare * std::abs(*error) <= *lower;
}

bool is_better(const ModelScore& a, const ModelScore& b) {
  if (!a.known() || !b.known()) return a.known();
  if (const auto lead = margins_detail::accuracy_lead(a, b)) return *lead > 0;
  return a.loss && b.loss && *a.loss < *b.loss;
}

}  // namespace signet
