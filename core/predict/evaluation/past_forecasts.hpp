#pragma once

#include <vector>

#include "core/base/data_files.hpp"
#include "core/input/stream.hpp"
#include "core/predict/evaluation/evaluation.hpp"
#include "core/predict/predictor.hpp"

namespace signet {

/// The forecasts that `predict` gives for the samples `data` of `sources`: [samples, outputs].
/// Empty if the model is no forecast of changes, so that its answers are those of its network.
/// Fails like stream_samples(), and with Mismatch if the files have changed.
Result<std::vector<float>> past_forecasts(Predictor& predictor, const Dataset& data,
                                          const Sources& sources, const DataFiles& files);

/// Counts the true values within the intervals of any regression. `data` are the samples of
/// `sources`. Fails like stream_samples().
Result<IntervalCounts> count_inside(Predictor& predictor, double coverage, const Dataset& data,
                                    const Sources& sources, const DataFiles& files);

}  // namespace signet
