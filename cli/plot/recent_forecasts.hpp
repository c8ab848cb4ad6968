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

/// Keeps the answers for input.newest from those that `predict` gives for input.sources.
class ForecastCollector {
 public:
  explicit ForecastCollector(const PlotInput& input);

  void add(const AnswerBatch& batch);
  /// No log is empty.
  std::vector<RecentForecasts> finish();

 private:
  bool admit(RecentForecasts& log, const SamplePlace& place, const Moment& at) const;
  std::vector<float> truth_of(const AnswerBatch& batch, std::size_t sample) const;
  void forget(RecentForecasts& log, double span, std::size_t count) const;

  const PlotInput& input_;
  const ModelCard& card_ = input_.predictor.card();
  double last_step_;
  std::vector<RecentForecasts> logs_;
  LogsByGroup<RecentForecasts> groups_{input_, logs_};
  std::size_t count_ = 0;
};

}  // namespace signet::plot
