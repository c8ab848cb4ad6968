#include "coordinator/control/quality_watch.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "coordinator/control/envelope.hpp"
#include "coordinator/control/words.hpp"
#include "core/base/short_number.hpp"
#include "core/model/accuracy.hpp"

namespace signet {

namespace {

// The loss of a batch is noisy. It has risen if it was well above the first one in all these
// rounds; that of a classifier must also have risen by a fixed amount, because it can be near zero.
constexpr std::size_t kRoundsCompared = 10;
constexpr double kRiseFactor = 1.5, kRiseOfClassifier = 0.1;
// A rare class is mostly missed below this recall, if it has enough samples to tell.
constexpr double kRecallLow = 0.5;

std::vector<ClassCounts> counts_of(const HoldoutResult& result) {
  const auto whole = [](double weighted) {
    return static_cast<std::uint64_t>(std::llround(weighted));
  };
  std::vector<ClassCounts> counts;
  for (const HoldoutResult::Class& one : result.classes)
    counts.push_back({whole(one.samples), whole(one.predicted), whole(one.correct)});
  return counts;
}

}  // namespace

QualityWatch::QualityWatch(const Job& job)
    : classifies_(has_accuracy(job.model.loss)),
      balanced_(job.training.balance_classes),
      windows_(job.data.series.windows()) {}

Quality QualityWatch::start_only() const {
  Quality start;
  start.start_accuracy = last_.start_accuracy;
  start.start_loss = last_.start_loss;
  start.start_train_loss = last_.start_train_loss;
  return start;
}

void QualityWatch::add_start(const Quality& result) {
  last_.start_accuracy = result.accuracy;
  last_.start_loss = result.loss;
}

void QualityWatch::add_test(RoundId round, Quality result) {
  result.round = round.value;
  result.start_accuracy = last_.start_accuracy;
  result.start_loss = last_.start_loss;
  result.start_train_loss = last_.start_train_loss;
  last_ = std::move(result);
}

void QualityWatch::add_held_out(RoundId round, const RoundMachine& machine) {
  const std::optional<HoldoutResult>& result = machine.held_out();
  if (!result) return;
  last_ = start_only();
  last_.round = round.value;
  if (classifies_) last_.accuracy = result->accuracy;
  last_.loss = result->loss;
  add_classes(
      counts_of(*result), [&](std::size_t label) { return machine.class_name(label); }, last_);
  // Unlike the counts, the weighted shares are not rounded.
  if (last_.trivial_accuracy)
    last_.trivial_accuracy =
        std::ranges::max(result->classes, {}, &HoldoutResult::Class::samples).samples /
        result->weight;
  if (!result->trivial_loss) return;
  last_.trivial_loss = result->trivial_loss;
  last_.trivial = windows_ ? "each board's mean or last value" : "each board's mean";
}

void QualityWatch::add_round(RoundId round, double loss) {
  if (std::isnan(loss)) return;
  if (round == RoundId{0}) last_.start_train_loss = loss;
  losses_.push_back(loss);
  if (losses_.size() > kRoundsCompared) losses_.pop_front();
}

Quality QualityWatch::with_warnings(Quality quality) const {
  // Without new rounds, the saved warnings still hold.
  if (losses_.empty() && !quality.warnings.empty()) return quality;
  quality.warnings.clear();
  add_warnings(quality);
  const std::optional<double> first = quality.start_train_loss;
  if (first && !quality.start_loss && losses_.size() == kRoundsCompared &&
      std::ranges::min(losses_) > kRiseFactor * *first + (classifies_ ? kRiseOfClassifier : 0))
    quality.warnings.push_back(
        "The model is worse than before training: the training loss rose from " +
        short_number(*first) + " to " + short_number(losses_.back()) +
        ". Train again with a lower learning rate, and look for remarks in signet agents.");
  const auto missed = std::ranges::find_if(quality.rare_classes, [](const RareClass& rare) {
    return rare.recall < kRecallLow && rare.samples >= kGroupMin;
  });
  if (!balanced_ && missed != quality.rare_classes.end())
    quality.warnings.push_back("The model finds only " + percent_text(missed->recall) +
                               " of the rare class '" + missed->name +
                               "'. With training.balance_classes = \"yes\" it finds more, and "
                               "gives more false alarms.");
  return quality;
}

Quality QualityWatch::quality(const RoundMachine& machine) const {
  Quality quality = last_;
  if (const auto& held_out = machine.held_out(); held_out && held_out->boards > 1) {
    const auto& [name, result] = machine.worst_board();
    quality.worst_board = name;
    if (classifies_) quality.worst_accuracy = result.accuracy;
    quality.worst_loss = result.loss;
  }
  return with_warnings(std::move(quality));
}

Quality QualityWatch::current_quality(const RoundMachine& machine) const {
  const bool current = last_.round == machine.replica().next_round().value;
  return current ? quality(machine) : with_warnings(start_only());
}

Bytes saved_quality(const Quality& quality) {
  return to_bytes(view_bytes(written(to_json_value(quality))));
}

Result<Quality> read_quality(ByteView saved) {
  Quality quality;
  if (saved.empty()) return quality;
  Json json = Json::parse(to_text(saved), nullptr, false);
  // State files may have this key under its other name.
  if (json.contains("round")) json["evaluated_round"] = Json(json["round"]);
  if (!from_json_value(json, quality))
    return Error{ErrorKind::Corrupt, "the saved evaluation results cannot be read"};
  return quality;
}

}  // namespace signet
