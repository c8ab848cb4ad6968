// The untrained state of an external model: frozen parameters, and buffers other than the merged
// ones. Constants come from the starting file, or else once from a board. The coordinator's
// messages have only their digest, and an agent downloads them if it lacks them.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>
#include <vector>

#include "core/model/external_tensors.hpp"

namespace signet {

/// The bytes of one value; none for a type that a RawTensor cannot have.
std::optional<std::size_t> raw_value_bytes(std::string_view dtype);

/// The constants, and then the changing tensors.
std::vector<const RawTensor*> untrained_tensors(const UntrainedState& state);

/// True if a trainer that ignores this state may train another model than the file has.
bool affects_model(const UntrainedState& state);

/// True if the trainers of a run with the state `run` can take the tensors of `file`.
bool fits_run(const UntrainedState& file, const UntrainedState& run);

/// True if two reports name the same tensors, and have the same frozen part.
bool same_names(const UntrainedState& a, const UntrainedState& b);

/// The largest absolute float of the changing tensors, and at least 1. NaN counts as infinity.
double largest_change(const UntrainedState& state);

/// Removes all from a report that may depend on the board's samples. False if it had no such
/// tensor.
bool withhold_values(ExternalTensors& report);

/// Adds the constants and the digest that `run` lacks, and replaces its changing tensors.
void take_tensors(const UntrainedState& report, UntrainedState& run);

}  // namespace signet
