#include "agent/model/own_model.hpp"

#include <utility>

#include "core/base/digest.hpp"
#include "core/data/dataset.hpp"
#include "core/export/divergence.hpp"
#include "core/job/job_card.hpp"
#include "core/predict/alarms/board_baseline.hpp"
#include "core/predict/data_figures.hpp"
#include "core/predict/evaluation/trained_part.hpp"
#include "core/predict/intervals/held_out_errors.hpp"

namespace signet {

TrainedModel own_model(ModelCard card, std::vector<float> parameters, const Dataset* data) {
  card.digest = to_hex(digest(std::span<const float>(parameters)));
  const bool with_figures = data != nullptr && admit_training_figures(card);
  TrainedModel model =
      finished_model(std::move(card), std::move(parameters), with_figures ? data : nullptr);
  if (!with_figures) return model;
  model.card.trained_period = period_of({&data, 1});
  return with_held_out_errors(with_baseline(std::move(model), *data), {&data, 1});
}

Result<TrainedModel> adapted_model(const Job& job, const TrainedModel& shared, const Dataset& data,
                                   const Cancelled& cancelled,
                                   const std::vector<float>* reference) {
  if (has_diverged(shared)) return Error{ErrorKind::Corrupt, "the shared model has diverged"};
  const Normalisation normalisation = normalisation_of(shared.card);
  auto parameters = adapt(job, shared.parameters, {data, normalisation}, cancelled);
  if (!parameters) return parameters.error();
  ModelCard card = shared.card;
  card.adapted_from = card.digest;
  card.privacy.reset();
  TrainedModel copy = own_model(std::move(card), *std::move(parameters), &data);
  if (has_diverged(copy)) return Error{ErrorKind::Corrupt, "the adapted copy has diverged"};
  if (copy.card.held_out_errors.empty()) return copy;
  // The copy has trained on the held-out samples, so another one gives their errors.
  const auto other =
      reference != nullptr
          ? *reference
          : adapt_without_held_out(job, shared.parameters, {data, normalisation}, cancelled);
  if (!other && other.error().kind == ErrorKind::Unavailable) return other.error();
  copy.card.held_out_errors =
      own_model(copy.card, other ? *other : shared.parameters, &data).card.held_out_errors;
  return copy;
}

}  // namespace signet
