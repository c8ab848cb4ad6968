#include "core/predict/evaluation/verdict.hpp"

#include <algorithm>
#include <cmath>
#include <string>

#include "core/base/margins.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"

namespace signet {
namespace verdict_detail {

// From this gain in mean recall over a guess, a model has learned to tell classes apart.
constexpr double kRecallGain = 0.1;
constexpr std::size_t kPointsMax = 256;

Verdict of_classifier(const Quality& q, double accuracy, double trivial, Margin margin) {
  if (q.classes < 2) return Verdict::Unknown;
  const bool finds_rare = (!q.rare_classes.empty() || q.score.balanced_accuracy) &&
                          q.mean_recall > 1 / static_cast<double>(q.classes) + kRecallGain;
  if (accuracy <= trivial) return finds_rare ? Verdict::FindsRareClasses : Verdict::NoBetter;
  // State files of earlier versions lack the number of samples.
  if (finds_rare || q.samples == 0) return Verdict::Better;
  return is_clearly_more_accurate(accuracy, trivial, q.samples, margin == Margin::BestOfMany)
             ? Verdict::Better
             : Verdict::HardlyBetter;
}

/// NaN is no better.
Verdict of_error(double error, double trivial) {
  if (!(trivial > 0)) return Verdict::Unknown;
  if (is_clearly_lower(error, trivial)) return Verdict::Better;
  return error < trivial ? Verdict::HardlyBetter : Verdict::NoBetter;
}

/// The trivial answer must be that of the same samples, and not of test data.
bool adapted_are_better(Quality q, Margin margin) {
  q.score = q.adapted;
  q.by_board = q.adapted_by_board;
  q.rare_classes.clear();  // these are figures of the shared model
  return q.boards > 0 && verdict_of(q, margin) == Verdict::Better;
}

std::string advice(const Quality& q, const LossCurve& curve) {
  if (adapted_are_better(q, margin_for(q)))
    return "The boards' adapted models are better: use those, and not the shared model.";
  const LossCurve::Trend trend = curve.trend();
  if (trend == LossCurve::Trend::Falling)
    return "The model's loss is still falling: train for more rounds (stop.rounds).";
  if (trend == LossCurve::Trend::Rising)
    return "The model's loss on the evaluated samples has risen since round " +
           std::to_string(curve.lowest_round()) +
           (q.is_earlier ? ": train" : ": train for fewer rounds, or") +
           " with more data or a smaller model.";
  if (q.score.accuracy) return "Check that the inputs determine the label.";
  if (q.targets.empty())
    return "If the evaluated data contain no anomalies, try a wider bottleneck layer.";
  return "Check that the inputs determine the targets. If their typical values differ from board "
         "to board, try data.normalise = \"board\".";
}

std::string against_trivial(const Quality& q, const LossCurve& curve) {
  const std::string trivial = "the trivial answer (" + q.trivial_answer + ")";
  switch (verdict_of(q)) {
    case Verdict::FindsRareClasses:
      if (q.score.balanced_accuracy || q.is_of_faults) break;  // The job has asked for that.
      return "The model is no more accurate than " + trivial +
             ", but it finds rare classes. Judge it by its recall and precision on those classes.";
    case Verdict::HardlyBetter:
      return "The model is hardly better than " + trivial + "; the difference may be chance. " +
             advice(q, curve);
    case Verdict::NoBetter:
      return "The model is no better than " + trivial + ". " + advice(q, curve);
    case Verdict::Unknown:
    case Verdict::Better: break;
  }
  return "";
}

/// For a useful model, as the boards would use it.
std::string doubt_of_boards(const Quality& q) {
  const BoardVerdicts& boards = q.adapted_boards > 0 ? q.adapted_by_board : q.by_board;
  const std::string of_all = " of " + counted(boards.judged, "board");
  // The stretches know only the plain accuracy.
  if (!q.score.balanced_accuracy && boards.unclear > 0 && 2 * boards.unclear >= boards.judged)
    return "The model may be no better than the trivial answer: on " +
           std::to_string(boards.unclear) + of_all +
           ", its lead is within the scatter between the held-out stretches of time or recordings. "
           "Check it on later data with `signet evaluate`, or collect more data.";
  // A board with mostly one class can hardly beat its trivial answer.
  if (boards.judged == 0 || boards.half_are_better() || q.score.accuracy) return "";
  const std::string model = q.adapted_boards > 0 ? "The adapted model" : "The model";
  if (boards.better == 0)
    return model + " does not clearly beat the trivial answer on " +
           (boards.judged == 1 ? "its board." : "any single board.");
  return model + " clearly beats the trivial answer on only " + std::to_string(boards.better) +
         of_all + ".";
}

}  // namespace verdict_detail

Verdict verdict_of(const Quality& quality, Margin margin) {
  if (quality.by_board.half_are_better()) return Verdict::Better;
  const ModelScore &score = quality.score, &trivial = quality.trivial;
  if (score.accuracy && trivial.accuracy)
    return verdict_detail::of_classifier(quality, *score.accuracy, *trivial.accuracy, margin);
  if (score.mean_error && trivial.mean_error)
    return verdict_detail::of_error(*score.mean_error, *trivial.mean_error);
  if (score.loss && trivial.loss) return verdict_detail::of_error(*score.loss, *trivial.loss);
  return Verdict::Unknown;
}

bool is_useful(const Quality& quality, Margin margin) {
  const Verdict verdict = verdict_of(quality, margin);
  return (verdict != Verdict::NoBetter && verdict != Verdict::HardlyBetter) ||
         verdict_detail::adapted_are_better(quality, margin);
}

const char* to_string(Verdict verdict) {
  switch (verdict) {
    case Verdict::Unknown: return "";
    case Verdict::Better: return "better";
    case Verdict::FindsRareClasses: return "finds_rare_classes";
    case Verdict::HardlyBetter: return "hardly_better";
    case Verdict::NoBetter: return "no_better";
  }
  return "?";
}

void LossCurve::add(const Evaluated& evaluation) {
  const std::uint64_t round = evaluation.next_round.value;
  while (!points_.empty() && points_.back().round >= round) points_.pop_back();
  if (points_.size() == verdict_detail::kPointsMax) {
    // The lower point of each pair stays, and with it the lowest of all.
    for (std::size_t i = 0; 2 * i < points_.size(); ++i)
      points_[i] = std::ranges::min(points_[2 * i], points_[2 * i + 1], {}, &Point::loss);
    points_.resize(points_.size() / 2);
  }
  const double loss = evaluation.score.loss.value_or(NAN);
  points_.push_back({round, std::isnan(loss) ? HUGE_VAL : loss});
}

LossCurve::Trend LossCurve::trend() const {
  if (points_.size() < 2) return Trend::Unknown;
  const Point last = points_.back();
  const double lowest = std::ranges::min(points_, {}, &Point::loss).loss;
  if (is_slightly_higher(last.loss, lowest)) return Trend::Rising;
  const auto half = std::ranges::lower_bound(points_.begin(), points_.end() - 2, last.round / 2, {},
                                             &Point::round);
  return is_slightly_higher(half->loss, last.loss) ? Trend::Falling : Trend::Level;
}

std::uint64_t LossCurve::lowest_round() const {
  return std::ranges::min(points_, {}, &Point::loss).round;
}

void add_warnings(Quality& quality, const LossCurve& curve) {
  if (std::string text = verdict_detail::against_trivial(quality, curve); !text.empty())
    quality.warnings.push_back(std::move(text));
  // A fault lies in few stretches of time, or in none that is held out. Its recall is then measured
  // on trained rows.
  if (std::string text = verdict_detail::doubt_of_boards(quality);
      !text.empty() && is_useful(quality) && !quality.is_of_faults)
    quality.warnings.push_back(std::move(text));
  if (!quality.untested_classes.empty() && !quality.is_of_faults)
    quality.warnings.push_back("The result does not test " + names_text(quality.untested_classes) +
                               ", of which no sample was held out. Check the model on other rows "
                               "with `signet evaluate`, or record each class on more occasions.");
  if (!quality.far_boards.empty())
    quality.warnings.push_back("The result leaves out " + names_text(quality.far_boards) +
                               ", whose values vary far more than those of the other boards. Check "
                               "the sensor and its unit.");
  if (is_slightly_worse(quality.score, quality.start))
    quality.warnings.emplace_back(
        "The model is worse than before training. Keep the starting model, or train again with a "
        "lower learning rate or with the first layers frozen (trainable = false).");
}

}  // namespace signet
