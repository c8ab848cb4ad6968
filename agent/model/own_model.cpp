#include "agent/model/own_model.hpp"

#include <utility>

#include "core/base/digest.hpp"
#include "core/export/divergence.hpp"
#include "core/job/job_card.hpp"
#include "core/predict/board_baseline.hpp"
#include "core/predict/data_figures.hpp"

namespace signet {

TrainedModel own_model(ModelCard card, std::vector<float> parameters, const Dataset* data) {
  card.digest = to_hex(digest(std::span<const float>(parameters)));
  const bool with_figures = data != nullptr && admit_training_figures(card);
  TrainedModel model =
      finished_model(std::move(card), std::move(parameters), with_figures ? data : nullptr);
  return with_figures ? with_baseline(std::move(model), *data) : std::move(model);
}

Result<TrainedModel> adapted_model(const Job& job, const TrainedModel& shared, const Dataset& data,
                                   const Cancelled& cancelled) {
  if (has_diverged(shared)) return Error{ErrorKind::Corrupt, "the shared model has diverged"};
  const Normalisation normalisation = normalisation_of(shared.card);
  auto parameters = adapt(job, shared.parameters, {data, normalisation}, cancelled);
  if (!parameters) return parameters.error();
  ModelCard card = shared.card;
  card.adapted_from = card.digest;
  card.privacy.reset();
  TrainedModel copy = own_model(std::move(card), *std::move(parameters), &data);
  if (has_diverged(copy)) return Error{ErrorKind::Corrupt, "the adapted copy has diverged"};
  return copy;
}

}  // namespace signet
