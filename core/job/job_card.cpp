#include "core/job/job_card.hpp"

#include <string>

namespace signet {

ModelCard model_card(const Job& job) {
  ModelCard card;
  card.model = job.model;
  for (LayerSpec& layer : card.model.layers) layer.line = 0;
  card.data = job.data;
  card.job = job.name;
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
  if (card.scales_on_boards) card.normalisation = card.target_normalisation = {};
  card.feature_names = scales.columns;
  card.class_names = card.data.class_names;
  if (!card.data.gathers_classes) return;
  card.class_names = scales.classes;
  // Outputs for classes that no agent has.
  while (card.class_names.size() < card.data.classes)
    card.class_names.push_back(unused_class_name(card.class_names.size()));
}

void add_rounds(std::uint64_t rounds, const std::optional<PrivacyPlan>& plan, ModelCard& card) {
  card.round = rounds;
  if (plan) card.privacy = {plan->epsilon_after(rounds), plan->delta};
}

}  // namespace signet
