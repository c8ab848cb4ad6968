// The results of equally good models differ by chance, so "better" and "worse" need a margin. All
// such tests are here, from the widest margin to none. They compare balanced accuracies if both
// results have one. docs/rules.md shows where each test acts.
#pragma once

#include <cstdint>
#include <optional>

#include "core/base/mistakes.hpp"
#include "core/base/model_score.hpp"

namespace signet {

/// True if `error` is over four times that of a `good` night, which had other samples.
bool is_far_higher(double error, double good);
/// The same for a loss of any unit and sign, which must also rise by a fiftieth of the `first` loss
/// of an untrained model. If the `good` one is not positive, a quarter of its fall must be lost.
bool is_far_higher_loss(double loss, double good, std::optional<double> first);
/// The same for classifiers, without the mistakes that chance explains. `good` is a share.
bool has_far_more_mistakes(const Mistakes& mistakes, double good);

/// True if `error` shows real harm: it is over 1.5 times the `other` one, or NaN.
bool is_much_higher(double error, double other);
/// The same for the loss of a trainer, whose unit and sign are unknown. Its scale is the `first`
/// loss of an untrained model. Equally good models have any ratio near zero, so a rise by a
/// thousandth of that scale is forgiven, up to a hundredfold loss. If the `other` one is not
/// positive, the loss must rise by a twentieth of its size, and of its fall from the first one.
bool is_much_higher_loss(double loss, double other, std::optional<double> first);
/// The same for classifiers, without the mistakes that chance explains.
bool has_many_more_mistakes(const Mistakes& mistakes, const Mistakes& other);
/// The same, but forgives five further mistakes in a thousand instead of one. A board's held-out
/// rows show the false alarms of a model that knows a new fault, but seldom its gain.
bool has_too_many_mistakes_for_board(const Mistakes& mistakes, const Mistakes& other);
/// In a balanced accuracy, a mistake in the `rarest` class weighs as much as one among so many
/// samples.
std::uint64_t balanced_samples(std::uint64_t classes, std::uint64_t rarest);
/// True if `score` has a much higher error than the `trivial` answer, or an accuracy that is five
/// points lower. Under 100 samples cannot show that.
bool is_clearly_worse(const ModelScore& score, const ModelScore& trivial, std::uint64_t samples);

/// True if `error` is over a tenth higher than the `other` one, or NaN.
bool is_higher(double error, double other);
/// The same with a twentieth, for losses, which may be negative.
bool is_slightly_higher(double loss, double other);
/// True if the accuracy is over a point lower, or else if the loss is slightly higher.
bool is_slightly_worse(const ModelScore& score, const ModelScore& other);

/// True if `error` is at least 2 % below that of the `trivial` answer.
bool is_clearly_lower(double error, double trivial);
/// True if a guess would rarely be so far above the `trivial` accuracy. The best of many rounds or
/// boards is often lucky, and needs twice the lead.
bool is_clearly_more_accurate(double accuracy, double trivial, std::uint64_t samples,
                              bool is_best_of_many);
/// True if a lead exceeds two of its standard errors.
bool is_clear_lead(double lead, double standard_error);
/// True if `best` leads by at most 1 % of the error. Not for classifiers.
bool is_lead_negligible(const ModelScore& best, const ModelScore& other);
/// The same for classifiers, whose lead is also negligible if chance explains it.
bool has_hardly_more_mistakes(const Mistakes& mistakes, const Mistakes& best);

/// Compares by accuracy, or else by loss. An evaluated model is better than one without a result.
bool is_better(const ModelScore& a, const ModelScore& b);

}  // namespace signet
