#include "core/predict/dead_column_trial.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <optional>
#include <string>
#include <utility>

#include "core/data/dataset.hpp"

namespace signet {
namespace {

/// More would have too many combinations for a few trials.
constexpr std::size_t kTriedColumnsMax = 4;

/// A model may have a class for a band in the middle, so the ends alone would not do.
constexpr std::array kTriedShares{0.0F, 0.25F, 0.5F, 0.75F, 1.0F};

struct TriedInput {
  std::size_t place = 0;
  float low = 0, high = 0;
};

bool is_input_of_column(const std::string& input, const std::string& column) {
  return input.starts_with(column) && (input.size() == column.size() ||
                                       input[column.size()] == ':' || input[column.size()] == '=');
}

/// The board's own range, widened to that of the fleet. None if neither is known.
std::optional<TriedInput> tried_input(const ModelCard& card, std::size_t place) {
  constexpr float kDeviations = 3;
  TriedInput input{place, INFINITY, -INFINITY};
  if (has_range(card.seen, place))
    input = {place, entry_of(card.seen.low, place), entry_of(card.seen.high, place)};
  const Normalisation& fleet = card.normalisation;
  if (fleet.mean.size() == card.inputs_count() &&
      (card.seen.is_partial || input.low > input.high)) {
    input.low = std::min(input.low, fleet.mean[place] - kDeviations * fleet.deviation[place]);
    input.high = std::max(input.high, fleet.mean[place] + kDeviations * fleet.deviation[place]);
  }
  return input.low <= input.high ? std::optional(input) : std::nullopt;
}

/// Empty if one of the column's inputs cannot be tried.
std::vector<TriedInput> tried_inputs(const ModelCard& card, const std::string& column) {
  const std::size_t rows = card.inputs_count() / card.columns_count();
  std::vector<TriedInput> inputs;
  for (std::size_t i = 0; i < card.feature_names.size(); ++i)
    for (std::size_t row = 0; row < rows && is_input_of_column(card.feature_names[i], column);
         ++row) {
      const auto input = tried_input(card, i * rows + row);
      if (!input) return {};
      inputs.push_back(*input);
    }
  return inputs;
}

void append_trials(std::span<const float> sample, std::span<const TriedInput> tried,
                   std::vector<float>& samples) {
  for (const float share : kTriedShares) {
    const std::size_t first = samples.size();
    samples.insert(samples.end(), sample.begin(), sample.end());
    for (const TriedInput& input : tried)
      samples[first + input.place] = std::lerp(input.low, input.high, share);
  }
}

}  // namespace

DeadColumnTrial::DeadColumnTrial(const ModelCard& card) {
  const std::size_t targets = card.data.target_columns.size();
  if (card.held_out_errors.empty() || targets == 0) return;
  std::vector<double> sums(targets), counts(targets);
  for (const auto& [group, rows] : card.held_out_errors)
    for (const ErrorRow& row : rows)
      for (std::size_t i = 0; i < row.errors.size(); ++i) {
        if (std::isnan(row.errors[i])) continue;
        sums[i % targets] += double{std::abs(row.errors[i])};
        ++counts[i % targets];
      }
  for (std::size_t i = 0; i < targets; ++i)
    usual_errors_.push_back(static_cast<float>(sums[i] / std::max(1.0, counts[i])));
}

bool DeadColumnTrial::differ(const Predictions& answers, bool are_classes) const {
  const std::size_t width = answers.outputs.size() / answers.samples;
  for (std::size_t sample = 1; sample < answers.samples; ++sample) {
    if (are_classes && class_of(answers, sample) != class_of(answers, 0)) return true;
    for (std::size_t i = 0; !are_classes && i < width; ++i)
      if (!(std::abs(answers.outputs[sample * width + i] - answers.outputs[i]) <=
            usual_errors_[i % usual_errors_.size()]))
        return true;
  }
  return false;
}

bool DeadColumnTrial::changes_answer(Predictor& predictor, std::span<const float> inputs,
                                     std::span<const DeadColumn> dead) const {
  const ModelCard& card = predictor.card();
  const bool are_classes = card.model.loss == LossKind::SoftmaxCrossEntropy;
  if (dead.size() > kTriedColumnsMax || (!are_classes && usual_errors_.empty())) return true;
  std::vector<float> samples(inputs.begin(), inputs.end());
  std::vector<TriedInput> all;
  for (const DeadColumn& column : dead) {
    const std::vector<TriedInput> own = tried_inputs(card, column.name);
    if (own.empty() || std::ranges::count(card.data.target_columns, column.name) > 0) return true;
    append_trials(inputs, own, samples);
    all.insert(all.end(), own.begin(), own.end());
  }
  if (dead.size() > 1) append_trials(inputs, all, samples);
  const Dataset trials({inputs.size()}, std::move(samples), {}, {});
  return differ(predictor.predict(trials, 0, trials.size()), are_classes);
}

}  // namespace signet
