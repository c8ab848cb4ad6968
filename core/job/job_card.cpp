#include "core/job/job_card.hpp"

#include <algorithm>
#include <string>

#include "core/data/whitening.hpp"

namespace signet {

ModelCard model_card(const Job& job) {
  ModelCard card;
  card.model = job.model;
  for (LayerSpec& layer : card.model.layers) layer.line = 0;
  card.data = job.data;
  card.job = job.name;
  if (is_regression(job.model.loss)) card.holdout = job.evaluate.holdout.value_or(0);
  card.false_alarms = job.alarms.false_alarms;
  card.fault_probability = job.alarms.probability;
  return card;
}

std::string unused_class_name(std::size_t output) {
  return "unused " + std::to_string(output);
}

void add_data(const Normalisation& scales, ModelCard& card) {
  // A single entry is used for all inputs; entries of columns are used for each row of a window.
  const bool own = card.data.series.keeps_windows() && scales.mean.size() > 1;
  const std::size_t rows = own ? card.data.series.rows : 1;
  card.normalisation = {for_windows(scales.mean, rows), for_windows(scales.deviation, rows)};
  card.target_normalisation = {scales.target_mean, scales.target_deviation};
  if (card.scales_on_boards && !card.levels_on_boards)
    card.normalisation = card.target_normalisation = {};
  card.feature_names = scales.columns;
  card.often_empty = scales.often_empty;
  card.class_names = card.data.class_names;
  if (!card.data.gathers_classes) return;
  card.class_names = scales.classes;
  // Outputs for classes that no agent has.
  while (card.class_names.size() < card.data.classes)
    card.class_names.push_back(unused_class_name(card.class_names.size()));
}

Normalisation normalisation_of(const ModelCard& card) {
  // A card repeats the entries of columns for each row of a window.
  const auto per_column = [columns = card.columns_count()](const std::vector<float>& values) {
    if (values.size() <= 1) return values;
    std::vector<float> each(columns);
    for (std::size_t i = 0; i < columns; ++i) each[i] = values[i * (values.size() / columns)];
    return each;
  };
  Normalisation scales{per_column(card.normalisation.mean),
                       per_column(card.normalisation.deviation),
                       card.target_normalisation.mean,
                       card.target_normalisation.deviation,
                       card.feature_names,
                       card.class_names};
  scales.often_empty = card.often_empty;
  std::vector<std::string>& classes = scales.classes;
  while (!classes.empty() && classes.back() == unused_class_name(classes.size() - 1))
    classes.pop_back();
  return scales;
}

void add_rounds(std::uint64_t rounds, const std::optional<PrivacyPlan>& plan, ModelCard& card) {
  card.round = rounds;
  if (plan) card.privacy = {plan->epsilon_after(rounds), plan->delta};
}

std::vector<float> fold_whitening(const ModelSpec& model, const Normalisation& run,
                                  std::span<const float> parameters) {
  std::vector<float> folded(parameters.begin(), parameters.end());
  const auto dense = std::ranges::find(model.layers, LayerKind::Dense, &LayerSpec::kind);
  // The matrix is symmetric, so each row of weights is treated like a sample.
  if (dense != model.layers.end() && dense->units * run.mean.size() <= folded.size())
    whiten_exactly(run, std::span(folded).first(dense->units * run.mean.size()));
  return folded;
}

}  // namespace signet
