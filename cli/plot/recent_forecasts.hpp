#pragma once

#include <cstddef>
#include <deque>
#include <optional>
#include <vector>

#include "cli/plot/logs.hpp"

namespace signet::plot {

/// The forecast that was made at one row.
struct MadeForecast {
  Moment at;
  std::size_t number = 0;               ///< of its sample, in all logs of the input
  std::vector<float> truth;             ///< of each target in that row; NaN: missing
  std::vector<float> value, low, high;  ///< [steps, targets]; the bounds may be empty or NaN
  bool has_last_value = false;          ///< see ForecastFallback
};

/// The newest forecasts of a log, in the order of their times: those of seven times the last step,
/// or of 168 usual intervals if that is longer.
struct RecentForecasts {
  Log log;
  std::deque<MadeForecast> made = {};
  Clock clock = Clock::None;
  double step_unit = 1;      ///< converts the steps to the unit of x_of()
  bool lacks_known = false;  ///< the newest one lacks inputs of data.known

  double x_of(const MadeForecast& one) const {
    return clock == Clock::None ? one.at.row : one.at.ms;
  }
};

/// Predicts input.sources as `predict` does, and keeps only input.newest. No log is empty. Fails
/// like stream_samples().
Result<std::vector<RecentForecasts>> recent_forecasts(const PlotInput& input,
                                                      std::optional<double> coverage);

}  // namespace signet::plot
