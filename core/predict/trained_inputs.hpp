#pragma once

#include <optional>

#include "core/input/trained_inputs.hpp"
#include "core/model/file/model_card.hpp"

namespace signet {

/// The reference for the checks of a model's data. A model without the ranges of its training data
/// gets ten deviations around each mean. None for pictures and sounds, whose values are never
/// missing, and often extreme.
std::optional<TrainedInputs> trained_inputs(const ModelCard& card);

}  // namespace signet
