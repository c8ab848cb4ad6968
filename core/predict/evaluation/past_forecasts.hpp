#pragma once

#include <functional>
#include <optional>
#include <span>
#include <string>

#include "core/base/data_files.hpp"
#include "core/input/stream.hpp"
#include "core/predict/evaluation/evaluation.hpp"
#include "core/predict/predictor.hpp"

namespace signet {

/// Successive forecasts of one file.
struct ForecastBatch {
  const std::string& file;
  std::span<const SamplePlace> places;
  std::span<const float> inputs;  ///< [samples, inputs], in their own units
  const Predictions& answers;
};

/// Visits the answers that `predict` gives for these logs. Unreadable rows are skipped. Fails like
/// stream_samples().
Status replay_forecasts(Predictor& predictor, std::optional<double> coverage,
                        const Sources& sources, const DataFiles& files,
                        const std::function<void(const ForecastBatch&)>& visit);

/// Counts the true values within the intervals of any regression. `data` are the samples of
/// `sources`. Fails like replay_forecasts().
Result<IntervalCounts> count_inside(Predictor& predictor, double coverage, const Dataset& data,
                                    const Sources& sources, const DataFiles& files);

}  // namespace signet
