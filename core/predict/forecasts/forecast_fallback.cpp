#include "core/predict/forecasts/forecast_fallback.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/data/derived/changes.hpp"

namespace signet {
namespace forecast_fallback_detail {

constexpr double kWorse = 1.3;
constexpr std::size_t kDayMin = 24, kDayMax = kRowsPerDayMax, kDays = kEarlierDays;

/// A log with few rows in a day needs more days for a fair comparison. So does a forecast that
/// reaches further than a day, because its successive errors are alike.
std::size_t errors_of_a_day(std::size_t day_rows, std::size_t rows_ahead) {
  return std::clamp(std::max(day_rows, rows_ahead), kDayMin, kDayMax);
}

}  // namespace forecast_fallback_detail

ForecastFallback::ForecastFallback(SeriesSpec series) : series_(std::move(series)) {}

std::uint64_t ForecastFallback::rows_remembered(const SeriesSpec& series) {
  using namespace forecast_fallback_detail;
  if (series.derive != Derive::Changes) return 0;
  const std::int64_t interval_ms = series.row_interval_ms > 0 ? series.row_interval_ms : 1000;
  const auto ahead = static_cast<std::size_t>(std::min<std::int64_t>(
      AwaitedValues<Pair>::kWaitingMax,
      static_cast<std::int64_t>(series.ahead_rows) + series.ahead_ms / interval_ms));
  return kDays * (errors_of_a_day(rows_per_day(series), ahead) + rows_per_day(series)) + ahead +
         series.rows;
}

void ForecastFallback::Record::add(std::int64_t now, Pair answers, std::size_t day_rows) {
  day_ = std::max(day_, forecast_fallback_detail::errors_of_a_day(day_rows, awaited_.size()));
  awaited_.arrive(now, [&](const Pair& earlier) {
    add_errors({std::abs(earlier.model - answers.last), std::abs(earlier.last - answers.last)});
  });
  awaited_.expect(answers);
}

void ForecastFallback::Record::add_errors(Pair errors) {
  if (!std::isfinite(errors.model) || !std::isfinite(errors.last)) return;
  errors_.push_back(errors);
  model_sum_ += double{errors.model};
  last_sum_ += double{errors.last};
  if (errors_.size() <= forecast_fallback_detail::kDays * day_) return;
  const Pair oldest = errors_.front();
  errors_.pop_front();
  model_sum_ -= double{oldest.model};
  last_sum_ -= double{oldest.last};
  if (double{oldest.model} <= model_sum_ && double{oldest.last} <= last_sum_) return;
  // A huge error has taken the precision of the sums.
  model_sum_ = last_sum_ = 0;
  for (const Pair& each : errors_) {
    model_sum_ += double{each.model};
    last_sum_ += double{each.last};
  }
}

bool ForecastFallback::Record::model_is_worse() const {
  return errors_.size() >= day_ && model_sum_ > forecast_fallback_detail::kWorse * last_sum_;
}

std::size_t ForecastFallback::apply(Predictions& predictions, std::span<const SamplePlace> places) {
  if (predictions.last_values.empty()) return 0;
  const std::size_t outputs = predictions.last_values.size() / places.size();
  const std::size_t targets = outputs / series_.steps_count();
  const std::vector<MainOutput> main = main_outputs(series_, outputs);
  std::size_t changed = 0;
  for (std::size_t sample = 0; sample < places.size(); ++sample) {
    const SamplePlace& place = places[sample];
    std::vector<Record>& records = groups_[place.group];
    if (place.begins_series) records.clear();
    while (records.size() < main.size()) records.emplace_back(main[records.size()].ahead);
    const std::size_t first = sample * outputs;
    if (const auto now = moment_of(series_, place))
      for (std::size_t i = 0; i < main.size(); ++i) {
        const std::size_t at = first + main[i].output;
        records[i].add(*now, {predictions.outputs[at], predictions.last_values[at]},
                       rows_per_day(series_));
      }
    bool any = false;
    for (std::size_t output = 0, next = 0; output < outputs; ++output) {
      if (output >= main[next].output + targets) next += targets;
      const std::size_t at = first + output;
      if (std::isfinite(predictions.outputs[at]) &&
          !records[next + output % targets].model_is_worse())
        continue;
      predictions.outputs[at] = predictions.last_values[at];
      predictions.is_last_value[at] = any = true;
    }
    changed += any ? 1 : 0;
  }
  return changed;
}

}  // namespace signet
