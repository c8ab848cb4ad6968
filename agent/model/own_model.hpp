// The model that a board keeps. Agents and `signet simulate` both make it with these functions.
#pragma once

#include <vector>

#include "agent/trainer/adaptation.hpp"
#include "core/model/file/trained_model.hpp"

namespace signet {

/// The model with the figures of the board's data, as far as its privacy allows, such as the
/// held-out errors of a regression, whose share is card.holdout. `card` and
/// `parameters` have the board's normalisation and local layers. `data` may be null.
TrainedModel own_model(ModelCard card, std::vector<float> parameters, const Dataset* data);

/// A copy of `shared`, a model of `job`, after adapt() on `data`, which must have its order of
/// columns and classes. The copy is marked as adapted, and states no epsilon. Fails like adapt(),
/// and with Corrupt if either model has diverged. `reference` is the result of
/// adapt_without_held_out(), if the caller has it.
Result<TrainedModel> adapted_model(const Job& job, const TrainedModel& shared, const Dataset& data,
                                   const Cancelled& cancelled = {},
                                   const std::vector<float>* reference = nullptr);

}  // namespace signet
