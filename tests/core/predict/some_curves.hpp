#pragma once

#include <cstdint>
#include <vector>

#include "core/data/settings/steps.hpp"
#include "core/input/stream.hpp"
#include "core/predict/predictor.hpp"

namespace signet::test {

inline constexpr std::int64_t kCurveHourMs = 3'600'000;

/// A forecast of "kw" on hourly rows. The steps must be valid.
inline ModelCard curve_card(const char* steps) {
  ModelCard card;
  card.job = "kw";
  card.model.loss = LossKind::MeanAbsoluteError;
  card.data.format = "csv";
  card.data.target_columns = {"kw"};
  SeriesSpec& series = card.data.series;
  series.rows = 3;
  series.derive = Derive::Changes;
  series.row_interval_ms = kCurveHourMs;
  card.model.outputs = read_steps(steps, series) ? series.steps_count() : 0;
  return card;
}

/// The row at this hour after 2025-03-01T00:00+01:00; hour 0 begins the series.
inline SamplePlace curve_place(const ModelCard& card, std::int64_t hour) {
  SamplePlace place;
  place.time = time_after(*parse_time("2025-03-01T00:00+01:00"), hour * kCurveHourMs);
  place.forecast_time = time_after(*place.time, card.data.series.ahead_ms);
  place.series_ms = place.time->latest_utc_ms(0);
  place.begins_series = hour == 0;
  return place;
}

/// All trivial answers are the last value.
inline Predictions curve_answer(float last, std::vector<float> outputs) {
  Predictions predictions;
  predictions.samples = 1;
  predictions.last_values.assign(outputs.size(), last);
  predictions.yesterday = predictions.last_week = predictions.last_values;
  predictions.sources.assign(outputs.size(), ForecastSource::Model);
  predictions.outputs = std::move(outputs);
  return predictions;
}

}  // namespace signet::test
