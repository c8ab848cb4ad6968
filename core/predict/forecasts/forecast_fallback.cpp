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
      AwaitedValues<Answers>::kWaitingMax,
      static_cast<std::int64_t>(series.ahead_rows) + series.ahead_ms / interval_ms));
  return kDays * (errors_of_a_day(rows_per_day(series), ahead) + rows_per_day(series)) + ahead +
         series.rows;
}

void ForecastFallback::Record::add(std::int64_t now, Answers answers, std::size_t day_rows) {
  day_ = std::max(day_, forecast_fallback_detail::errors_of_a_day(day_rows, awaited_.size()));
  awaited_.arrive(now, [&](Answers earlier) {
    for (float& value : earlier) value = std::abs(value - answers[1]);
    add_errors(earlier);
  });
  awaited_.expect(answers);
}

void ForecastFallback::Record::add_errors(Answers errors) {
  if (!std::isfinite(errors[0] + errors[1] + errors[2])) return;
  errors_.push_back(errors);
  Answers oldest{};
  if (errors_.size() > forecast_fallback_detail::kDays * day_) {
    oldest = errors_.front();
    errors_.pop_front();
  }
  for (std::size_t i = 0; i < sums_.size(); ++i) {
    sums_[i] += double{errors[i]} - double{oldest[i]};
    if (double{oldest[i]} <= sums_[i]) continue;
    // A huge error has taken the precision of the sum.
    sums_[i] = 0;
    for (const Answers& each : errors_) sums_[i] += double{each[i]};
  }
}

ForecastSource ForecastFallback::Record::combine(bool blends, Answers& answers) const {
  const std::size_t rival = blends && sums_[2] < sums_[1] ? 2 : 1;
  const double ratio = errors_.size() >= day_ && sums_[0] > 0 ? sums_[0] / sums_[rival] : 0;
  const double weight = blends ? 2 * ratio - 1.5 : ratio > forecast_fallback_detail::kWorse ? 1 : 0;
  if (weight >= 1 || !std::isfinite(answers[0])) {
    answers[0] = answers[rival];
    return rival == 1 ? ForecastSource::LastValue : ForecastSource::Yesterday;
  }
  if (weight <= 0) return ForecastSource::Model;
  answers[0] += static_cast<float>(weight) * (answers[rival] - answers[0]);
  return ForecastSource::Blend;
}

std::size_t ForecastFallback::apply(Predictions& predictions, std::span<const SamplePlace> places) {
  if (predictions.last_values.empty()) return 0;
  const std::size_t outputs = predictions.last_values.size() / places.size();
  const std::size_t targets = outputs / series_.steps_count();
  const std::vector<MainOutput> main = main_outputs(series_, outputs);
  const auto answers_at = [&](std::size_t at) {
    return Answers{predictions.outputs[at], predictions.last_values[at], predictions.yesterday[at]};
  };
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
        records[i].add(*now, answers_at(at), rows_per_day(series_));
      }
    bool any = false;
    for (std::size_t output = 0, next = 0; output < outputs; ++output) {
      if (output >= main[next].output + targets) next += targets;
      const std::size_t at = first + output;
      Answers answers = answers_at(at);
      predictions.sources[at] = records[next + output % targets].combine(series_.drifts, answers);
      predictions.outputs[at] = answers[0];
      any = any || is_trivial(predictions.sources[at]);
    }
    changed += any ? 1 : 0;
  }
  return changed;
}

}  // namespace signet
