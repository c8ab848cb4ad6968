#include "core/predict/forecast_fallback.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/data/changes.hpp"

namespace signet {
namespace forecast_fallback_detail {

constexpr double kWorse = 1.3;
constexpr std::size_t kDayMin = 24, kDayMax = kRowsPerDayMax, kDays = kEarlierDays;
constexpr std::size_t kWaitingMax = 100'000;

/// A log with few rows in a day needs more days for a fair comparison. So does a forecast that
/// reaches further than a day, because its successive errors are alike.
std::size_t errors_of_a_day(std::size_t day_rows, std::size_t rows_ahead) {
  return std::clamp(std::max(day_rows, rows_ahead), kDayMin, kDayMax);
}

}  // namespace forecast_fallback_detail

ForecastFallback::ForecastFallback(const SeriesSpec& series)
    : by_rows_(series.ahead_rows > 0),
      ahead_(by_rows_ ? static_cast<std::int64_t>(series.ahead_rows) : series.ahead_ms),
      rows_per_day_(rows_per_day(series)) {}

std::uint64_t ForecastFallback::rows_remembered(const SeriesSpec& series) {
  using namespace forecast_fallback_detail;
  if (series.derive != Derive::Changes) return 0;
  const std::int64_t interval_ms = series.row_interval_ms > 0 ? series.row_interval_ms : 1000;
  const auto ahead = static_cast<std::size_t>(std::min<std::int64_t>(
      kWaitingMax, static_cast<std::int64_t>(series.ahead_rows) + series.ahead_ms / interval_ms));
  return kDays * (errors_of_a_day(rows_per_day(series), ahead) + rows_per_day(series)) + ahead +
         series.rows;
}

void ForecastFallback::Record::judge(std::int64_t now, float truth, std::int64_t ahead,
                                     std::size_t day_rows) {
  const std::int64_t step = now - std::exchange(before_, now);
  if (step <= 0) return waiting_.clear();
  // The smaller of two steps is no gap.
  const std::int64_t near = (std::min({ahead, step, std::exchange(step_, step)}) - 1) / 2;
  day_ = std::max(day_, forecast_fallback_detail::errors_of_a_day(day_rows, waiting_.size()));
  for (; !waiting_.empty() && waiting_.front().due <= now + near; waiting_.pop_front()) {
    const auto& [due, answers] = waiting_.front();
    if (due >= now - near)
      add_errors({std::abs(answers.model - truth), std::abs(answers.last - truth)});
  }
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

void ForecastFallback::Record::expect(std::int64_t due, Pair answers) {
  if (waiting_.size() < forecast_fallback_detail::kWaitingMax) waiting_.push_back({due, answers});
}

bool ForecastFallback::Record::model_is_worse() const {
  return errors_.size() >= day_ && model_sum_ > forecast_fallback_detail::kWorse * last_sum_;
}

std::size_t ForecastFallback::apply(Predictions& predictions, std::span<const SamplePlace> places) {
  if (predictions.last_values.empty()) return 0;
  const std::size_t targets = predictions.last_values.size() / places.size();
  std::size_t changed = 0;
  for (std::size_t sample = 0; sample < places.size(); ++sample) {
    const SamplePlace& place = places[sample];
    std::vector<Record>& records = groups_[place.group];
    if (place.begins_series || records.empty()) records.assign(targets, Record());
    const auto now =
        by_rows_ ? std::optional(static_cast<std::int64_t>(place.series_rows)) : place.series_ms;
    bool any = false;
    for (std::size_t target = 0; target < targets; ++target) {
      const std::size_t at = sample * targets + target;
      const Pair answers{predictions.outputs[at], predictions.last_values[at]};
      Record& record = records[target];
      if (now) {
        record.judge(*now, answers.last, ahead_, rows_per_day_);
        record.expect(*now + ahead_, answers);
      }
      if (std::isfinite(answers.model) && !record.model_is_worse()) continue;
      predictions.outputs[at] = answers.last;
      predictions.is_last_value[at] = any = true;
    }
    changed += any ? 1 : 0;
  }
  return changed;
}

}  // namespace signet
