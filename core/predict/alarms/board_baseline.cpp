#include "core/predict/alarms/board_baseline.hpp"

#include <algorithm>
#include <cmath>
#include <functional>
#include <utility>

#include "core/data/anomaly/running.hpp"
#include "core/data/dataset.hpp"
#include "core/data/derived/derived_names.hpp"
#include "core/predict/alarms/normal_errors.hpp"
#include "core/predict/predictor.hpp"

namespace signet {
namespace board_baseline_detail {

constexpr std::size_t kSamplesMax = 20'000, kFolds = 5;
/// Limits of the columns of a block, and of the entries of all blocks' matrices.
constexpr std::size_t kBlockColumnsMax = 32, kEntriesMax = 65'536;
/// A board's scale is at least a share of the fleet's deviation between these two.
constexpr double kFloorMin = 0.01, kFloorMax = 0.3;

/// Neighbouring columns share a block, with all their inputs.
InputBlocks blocks_of(const std::vector<RunningInput>& inputs, std::size_t columns) {
  const std::size_t each =
      std::clamp<std::size_t>(kEntriesMax / (9 * columns), 1, kBlockColumnsMax);
  InputBlocks blocks((columns + each - 1) / each);
  for (std::size_t i = 0; i < inputs.size(); ++i) blocks[inputs[i].column / each].push_back(i);
  return blocks;
}

/// The fleet's deviation also has the differences between the boards' levels, which can be far
/// larger than any fault. The floor therefore stays below the fleet's mean step of the column.
std::vector<double> floors_of(const std::vector<RunningInput>& inputs, const Normalisation& fleet) {
  if (fleet.mean.size() != inputs.size()) return std::vector<double>(inputs.size(), kFloorMin);
  std::vector<double> steps(inputs.size(), INFINITY), floors;
  for (std::size_t i = 0; i < inputs.size(); ++i)
    if (inputs[i].kind == RunningInput::Kind::Step && fleet.mean[i] > 0)
      steps[inputs[i].column] = double{fleet.mean[i]};
  floors.reserve(inputs.size());
  for (std::size_t i = 0; i < inputs.size(); ++i)
    floors.push_back(
        std::clamp(steps[inputs[i].column] / double{fleet.deviation[i]}, kFloorMin, kFloorMax));
  return floors;
}

std::vector<float> own_means(const ModelCard& card, const Dataset& data) {
  const std::vector<double> own = data.summarise(data.features_count()).mean;
  std::vector<float> means = card.missing_values();
  means.resize(own.size(), float{means.front()});
  for (std::size_t i = 0; i < own.size(); ++i)
    if (std::isfinite(own[i])) means[i] = static_cast<float>(own[i]);
  return means;
}

using Visit = std::function<void(std::size_t fold, std::span<const float> inputs,
                                 std::span<const float> outputs)>;

/// A fold has successive samples, because neighbours resemble each other. `days` has the day to
/// subtract in each fold.
void reconstruct(Predictor& predictor, const Dataset& data, const std::vector<UsualDay>& days,
                 const Visit& visit) {
  const std::size_t step = (data.size() + kSamplesMax - 1) / kSamplesMax;
  const std::size_t most = predictor.samples_at_once(), width = data.features_count();
  std::vector<std::size_t> batch;
  for (std::size_t next = 0; next < data.size(); batch.clear()) {
    for (; next < data.size() && batch.size() < most; next += step) batch.push_back(next);
    const Predictions& found = predictor.predict(data.pick(batch), 0, batch.size());
    for (std::size_t i = 0; i < batch.size(); ++i) {
      const std::size_t fold = batch[i] * kFolds / data.size();
      const std::vector<float> both =
          days[fold].unusual(std::span(predictor.inputs()).subspan(i * width, width),
                             std::span(found.outputs).subspan(i * width, width));
      visit(fold, std::span(both).first(width), std::span(both).last(width));
    }
  }
}

/// See UsualDaySums::days(). They are empty if the model does not know the hour.
std::vector<UsualDay> usual_days(Predictor& predictor, const Dataset& data) {
  std::vector<UsualDay> none(kFolds + 1);
  const DayClock hours(predictor.card().feature_names, predictor.card().normalisation);
  if (hours.inputs.empty()) return none;
  UsualDaySums sums(hours, data.features_count(), kFolds);
  reconstruct(predictor, data, none,
              [&](std::size_t fold, auto in, auto out) { sums.add(fold, in, out); });
  return sums.days();
}

/// The threshold that half of the scores exceed, interpolated like the others; 0 without scores.
double usual_score(std::vector<double> scores) {
  const auto quantiles = quantiles_of(std::move(scores));
  return quantiles.empty() ? 0 : threshold_for(quantiles, 0.5);
}

/// New samples score higher than those that a baseline was computed from, by far in a short log of
/// many columns. The scores are scaled to the median that each fold has by `others`, the baseline
/// of the other folds.
std::vector<double> normal_scores(Predictor& predictor, const Dataset& data,
                                  const std::vector<UsualDay>& days, const Baseline& all,
                                  const std::vector<Baseline>& others) {
  std::vector<double> scores, unseen, parts(data.features_count());
  reconstruct(predictor, data, days, [&](std::size_t fold, auto inputs, auto outputs) {
    scores.push_back(all.score(inputs, outputs, parts));
    if (!others[fold].empty()) unseen.push_back(others[fold].score(inputs, outputs, parts));
  });
  const double median = usual_score(scores);
  const double factor = median > 0 ? std::max(1.0, usual_score(unseen) / median) : 1;
  for (double& score : scores) score *= factor;
  return scores;
}

}  // namespace board_baseline_detail

TrainedModel with_baseline(TrainedModel model, const Dataset& data) {
  using namespace board_baseline_detail;
  if (!model.card.has_running_inputs() || data.size() == 0) return model;
  model.card.baseline = {};
  model.card.missing = own_means(model.card, data);
  const auto columns = source_columns(model.card.data, model.card.feature_names);
  const std::vector<RunningInput> inputs = running_inputs(model.card.data, columns);
  const std::vector<double> floors = floors_of(inputs, model.card.normalisation);
  const BaselineSums none(inputs.size(), blocks_of(inputs, columns.size()));

  Predictor predictor(std::move(model));
  std::vector<BaselineSums> folds(kFolds, none);
  const std::vector<UsualDay> days = usual_days(predictor, data);
  reconstruct(predictor, data, days,
              [&](std::size_t fold, auto in, auto out) { folds[fold].add(in, out); });
  const auto without = [&](std::size_t left_out) {
    BaselineSums sums = none;
    for (std::size_t fold = 0; fold < kFolds; ++fold)
      if (fold != left_out) sums.add(folds[fold]);
    return sums.samples() > 0 ? sums.baseline(floors) : Baseline();
  };
  Baseline all = without(kFolds);
  if (all.empty()) return std::move(predictor).release();  // The training has diverged.
  std::vector<Baseline> others;
  others.reserve(kFolds);
  for (std::size_t fold = 0; fold < kFolds; ++fold) others.push_back(without(fold));
  auto scores = normal_scores(predictor, data, days, all, others);

  model = std::move(predictor).release();
  model.card.baseline = std::move(all);
  model.card.baseline.day = days.back();
  model.card.normal_errors = quantiles_of(std::move(scores));
  return model;
}

}  // namespace signet
