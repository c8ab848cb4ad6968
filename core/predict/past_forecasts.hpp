#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "core/base/data_files.hpp"
#include "core/input/table/written_time.hpp"
#include "core/predict/evaluation.hpp"
#include "core/predict/predictor.hpp"

namespace signet {

/// One value of a forecast, and the true value that followed.
struct PastForecast {
  std::string_view group;            ///< valid during the visit
  std::size_t step = 0, target = 0;  ///< indices in steps_of() and data.targets
  std::uint64_t line = 0;            ///< of the row at which it was made
  std::optional<WrittenTime> time, forecast_time;
  float value = 0;  ///< the answer of `predict`, which may be the last value
  float model = 0;  ///< the model's own, which evaluate() judges
  float trivial = 0, truth = 0;
  float low = 0, high = 0;  ///< NaN without an interval
};

/// Predicts the log at `path` as `predict` does, with a forecast of changes, and visits each value
/// when its true value arrives. `evaluation` is that of the same data, and has the trivial answer
/// of each output. Unreadable rows are skipped. Fails like stream_samples().
Status visit_past_forecasts(Predictor& predictor, const Evaluation& evaluation,
                            std::optional<double> coverage, const std::string& path,
                            const DataFiles& files,
                            const std::function<void(const PastForecast&)>& visit);

/// Counts the true values within the intervals of any regression. `data` are the samples of `path`.
/// Fails like visit_past_forecasts().
Result<IntervalCounts> count_inside(Predictor& predictor, const Evaluation& evaluation,
                                    double coverage, const Dataset& data, const std::string& path,
                                    const DataFiles& files);

}  // namespace signet
