#pragma once

#include <optional>

#include "core/predict/predict.hpp"

namespace signet {

/// The error above which a sample is an anomaly, from the model's file or from `options.normal`.
/// None for other models than reconstructions, and with a warning if neither has normal errors.
/// Fails like load_dataset(), or with Missing if `options.false_alarms` cannot be met without them.
Result<std::optional<double>> find_threshold(const PredictOptions& options, const PredictIo& io,
                                             Predictor& predictor);

}  // namespace signet
