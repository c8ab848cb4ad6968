#pragma once

// Harmless drift and slow wear give the same rows, so only the owner can tell them apart. Drift
// toward a fault raises alarms. Drift away from it raises none, and hides that fault.

#include <cstdint>
#include <optional>

#include "core/base/drift.hpp"
#include "core/predict/predictor.hpp"

namespace signet {

/// A column whose running values have lain on one side of the model's level for the week before
/// `newest_ms`, far enough to hide much of a fault. `trained` has the board's training samples,
/// loaded with `spec`, which has periods.
std::optional<Drift> find_drift(Predictor model, const Dataset& trained, const DataSpec& spec,
                                std::int64_t newest_ms);

}  // namespace signet
