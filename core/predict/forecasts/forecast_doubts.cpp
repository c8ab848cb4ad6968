#include "core/predict/forecasts/forecast_doubts.hpp"

#include <algorithm>
#include <cmath>

#include "core/data/derived/changes.hpp"
#include "core/data/derived/derived_names.hpp"
#include "core/input/series_clock.hpp"
#include "core/predict/trained_inputs.hpp"

namespace signet {

std::string doubt_of_history(const ModelCard& card, std::span<const float> sample) {
  if (!card.forecasts_changes()) return "";
  const std::vector<std::string>& targets = card.data.target_columns;
  const std::vector<std::string> columns = source_columns(card.data, card.feature_names);
  const std::vector<ChangeInput> inputs = change_inputs(card.data, columns);
  std::size_t used = 0, missing = 0;
  for (std::size_t i = 0; i < std::min(inputs.size(), sample.size()); ++i) {
    if (is_hidden_input(i, targets.size(), card.normalisation) ||
        std::ranges::count(targets, columns[inputs[i].column]) == 0)
      continue;
    ++used;
    missing += std::isnan(sample[i]) ? 1 : 0;
  }
  if (4 * missing <= used) return "";
  return "lacks " + std::to_string(missing) + " of its " + std::to_string(used) +
         " earlier values, so it is less accurate than in training; it needs a history of " +
         std::to_string(card.data.series.rows) + " rows without a gap" +
         (rows_per_day(card.data.series) > 0 ? ", and the last seven days" : "");
}

std::string doubt_of_age(const SeriesSpec& series, const SamplePlace& place, std::int64_t now_ms,
                         std::int32_t local_offset_ms) {
  constexpr std::int64_t kIntervalsMax = 5, kMinuteMs = 60'000;
  if (!place.time || !place.forecast_time || !SeriesClock::is_dated(*place.time)) return "";
  const std::int64_t row_ms = place.time->latest_utc_ms(local_offset_ms);
  // Without an interval, a forecast is current until its last step.
  const std::int64_t until_ms = series.row_interval_ms > 0
                                    ? row_ms + kIntervalsMax * series.row_interval_ms
                                    : place.forecast_time->latest_utc_ms(local_offset_ms);
  if (now_ms <= until_ms + kMinuteMs) return "";
  return "is not current: its last row is from " + iso_text(*place.time) +
         "; check the program that writes the log";
}

std::vector<std::string> doubts_of_known(const ModelCard& card, const KnownTable& table) {
  const std::vector<TrainedRange> ranges = trained_inputs(card).value_or(TrainedInputs()).ranges;
  const std::vector<std::string> columns = source_columns(card.data, card.feature_names);
  std::vector<std::string> doubts;
  for (std::size_t i = 0; i < std::min(ranges.size(), columns.size()); ++i)
    if (std::string doubt = table.doubt_of_values(columns[i], ranges[i]); !doubt.empty())
      doubts.push_back(std::move(doubt));
  return doubts;
}

}  // namespace signet
