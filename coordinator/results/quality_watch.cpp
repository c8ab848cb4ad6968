#include "coordinator/results/quality_watch.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <utility>

#include "core/base/short_number.hpp"
#include "core/base/text.hpp"
#include "core/model/spec.hpp"

namespace signet {

namespace {

// The loss of a batch is noisy. It has risen if it was well above the first one in all these
// rounds; that of a classifier must also have risen by a fixed amount, because it can be near zero.
constexpr std::size_t kRoundsCompared = 10;
constexpr double kRiseFactor = 1.5, kRiseOfClassifier = 0.1;

double mean(const auto& losses) {
  return std::accumulate(losses.begin(), losses.end(), 0.0) / static_cast<double>(losses.size());
}

std::vector<ClassCounts> counts_of(const HoldoutResult& result) {
  const auto whole = [](double weighted) {
    return static_cast<std::uint64_t>(std::llround(weighted));
  };
  std::vector<ClassCounts> counts;
  for (const HoldoutResult::Class& one : result.classes)
    counts.push_back({whole(one.samples), whole(one.predicted), whole(one.correct)});
  return counts;
}

/// A model may have more outputs than its classes have names.
std::vector<std::string> untested_classes(const HoldoutResult& result,
                                          std::span<const std::string> names) {
  constexpr std::size_t kNamedMax = 10;
  std::vector<std::string> untested;
  for (std::size_t label = 0; label < result.classes.size() && untested.size() < kNamedMax; ++label)
    if (result.classes[label].samples == 0 && (names.empty() || label < names.size()))
      untested.push_back(names.empty() ? std::to_string(label) : printable(names[label]));
  return untested;
}

/// Each board chooses its own trivial answer.
std::string trivial_answer_of_boards(const Job& job, const ModelScore& trivial) {
  if (job.model.loss == LossKind::Reconstruction) return "each board's mean of each input";
  if (job.data.series.forecasts() && trivial.mean_error)
    return "the last value, yesterday's or last week's, whichever is best on each board";
  return std::string(trivial.mean_error ? "each board's median" : "each board's mean") +
         (job.data.series.keeps_windows() ? " or last value" : "");
}

}  // namespace

Quality held_out_quality(const Job& job, const HoldoutResult& result, const Normalisation& run) {
  Quality quality;
  quality.score = result.score;
  quality.samples = static_cast<std::uint64_t>(std::llround(result.weight));
  quality.boards = result.boards;
  quality.trivial = result.trivial;
  quality.by_board = result.by_board;
  quality.far_boards = result.far_boards;
  if (result.trivial.loss) quality.trivial_answer = trivial_answer_of_boards(job, result.trivial);
  const std::vector<std::string>& names = run.classes.empty() ? job.data.class_names : run.classes;
  add_classes(counts_of(result), names, quality);
  quality.untested_classes = untested_classes(result, names);
  // Unlike the counts, the weighted shares are not rounded.
  if (quality.trivial.accuracy)
    quality.trivial.accuracy =
        std::ranges::max(result.classes, {}, &HoldoutResult::Class::samples).samples /
        result.weight;
  return quality;
}

void add_adapted(const AdaptedResults& own, Quality& quality) {
  if (own.adapted_boards == 0) return;
  quality.adapted = own.all.adapted;
  quality.adapted_boards = own.adapted_boards;
  quality.adapted_by_board = own.by_board;
}

QualityWatch::QualityWatch(const Job& job, bool continues)
    : classifies_(has_accuracy(job.model.loss)),
      balanced_(job.training.balance_classes),
      is_of_network_(job.data.series.derive == Derive::Changes),
      is_of_faults_(is_of_faults(job.data)),
      blends_(is_of_network_ && job.data.series.drifts),
      continues_(continues),
      targets_(error_units(job.model, job.data)) {}

void QualityWatch::restore(Quality saved, std::span<const Evaluated> evaluations) {
  last_ = std::move(saved);
  for (const Evaluated& evaluation : evaluations) curve_.add(evaluation);
}

Quality QualityWatch::with_start(Quality quality) const {
  quality.start = last_.start;
  quality.start_train_loss = last_.start_train_loss;
  return quality;
}

void QualityWatch::add_evaluation(RoundId round, Quality result) {
  last_ = with_start(std::move(result));
  last_.round = round.value;
  if (balanced_) judge_balanced(last_);
  curve_.add({round, last_.score});
}

void QualityWatch::add_round(RoundId round, double loss) {
  if (std::isnan(loss)) return;
  if (round == RoundId{0}) last_.start_train_loss = loss;
  if (round.value < kRoundsCompared) first_losses_.push_back(loss);
  losses_.push_back(loss);
  if (losses_.size() > kRoundsCompared) losses_.pop_front();
}

bool QualityWatch::has_learned() const {
  constexpr double kLossShareMax = 2.0 / 3;
  const double first =
      first_losses_.empty() ? last_.start_train_loss.value_or(0) : mean(first_losses_);
  return first > 0 && !losses_.empty() && mean(losses_) < kLossShareMax * first;
}

Quality QualityWatch::with_warnings(Quality quality) const {
  quality.targets = targets_;
  quality.is_of_network = is_of_network_;
  quality.is_of_faults = is_of_faults_;
  quality.end_train_loss = losses_.empty() ? last_.end_train_loss : mean(losses_);
  // Without new rounds, the saved warnings still hold.
  if (losses_.empty() && !quality.warnings.empty()) return quality;
  quality.warnings.clear();
  // The rounds of a continued run may be worse than its start, which it then offers.
  const ModelScore start = quality.start;
  if (continues_) quality.start = {};
  add_warnings(quality, curve_);
  if (blends_ && !is_useful(quality))
    quality.warnings.front() +=
        " It can still be used, because its forecasts are blended with that answer, except in "
        "ONNX.";
  quality.start = start;
  std::optional<double> first = quality.start_train_loss;
  // One batch says little about a trained model.
  if (continues_) first = first_losses_.empty() ? std::nullopt : std::optional(mean(first_losses_));
  // A ratio says nothing about a negative loss, such as that of a likelihood.
  quality.loss_has_risen =
      first > 0 && !quality.start.loss && losses_.size() == kRoundsCompared &&
      std::ranges::min(losses_) > kRiseFactor * *first + (classifies_ ? kRiseOfClassifier : 0);
  if (first && quality.loss_has_risen)
    quality.warnings.push_back(
        "The model is worse than before training: the training loss rose from " +
        short_number(*first) + " to " + short_number(losses_.back()) +
        ". Train again with a lower learning rate, and check the data of the boards.");
  return quality;
}

Quality QualityWatch::quality_after(RoundId round) const {
  return with_warnings(last_.round == round.value ? last_ : with_start({}));
}

}  // namespace signet
