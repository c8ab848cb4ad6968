#pragma once

#include <optional>
#include <string>

#include "core/predict/predict.hpp"

namespace signet {

/// Replaces the normal errors and the baseline of a reconstruction by those of the normal data at
/// `path`. Fails like load_dataset().
Status learn_normal(const std::string& path, const PredictIo& io, Predictor& predictor);

/// The error above which a sample is an anomaly, after learn_normal() for `options.normal`.
/// None for other models than reconstructions, and with a warning if neither has normal errors.
/// Fails like load_dataset(), or with Missing if `options.false_alarms` cannot be met without them.
Result<std::optional<double>> find_threshold(const PredictOptions& options, const PredictIo& io,
                                             Predictor& predictor);

}  // namespace signet
