#pragma once

#include <optional>
#include <vector>

#include "core/input/trained_inputs.hpp"
#include "core/model/file/model_card.hpp"

namespace signet {

/// The reference for the checks of a model's data. Unless the model has the ranges of all its
/// training data, they include ten deviations around each mean. None for pictures and sounds, whose
/// values are never missing, and often extreme.
std::optional<TrainedInputs> trained_inputs(const ModelCard& card);

/// The limits of each of the network's inputs, or none if it has no wild values. A model with
/// statistics has none, because its cells are clipped by trained_inputs() instead.
std::vector<TrainedRange> input_limits(const ModelCard& card);

}  // namespace signet
