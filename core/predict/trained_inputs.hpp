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

/// The range of each of the network's inputs; empty if no value is wild. docs/rules.md has the
/// rule.
std::vector<TrainedRange> tame_ranges(const ModelCard& card);

}  // namespace signet
