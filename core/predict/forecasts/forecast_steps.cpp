#include "core/predict/forecasts/forecast_steps.hpp"

#include "core/data/settings/steps.hpp"
#include "core/input/series_clock.hpp"

namespace signet {

std::vector<MainOutput> main_outputs(const SeriesSpec& series, std::size_t outputs) {
  const std::vector<std::int64_t> steps = steps_of(series);
  const std::size_t targets = outputs / steps.size();
  std::vector<MainOutput> main;
  for (const std::size_t step : main_steps(steps.size()))
    for (std::size_t target = 0; target < targets; ++target)
      main.push_back({step * targets + target, steps[step]});
  return main;
}

std::optional<std::int64_t> moment_of(const SeriesSpec& series, const SamplePlace& place) {
  if (series.ahead_rows > 0) return static_cast<std::int64_t>(place.series_rows);
  return place.series_ms;
}

std::optional<std::int64_t> dated_ms(const SamplePlace& place) {
  // A service gives rows without a clear time that of their arrival.
  const bool is_dated = place.time && SeriesClock::is_dated(*place.time) &&
                        place.series_ms == place.time->latest_utc_ms(0);
  return is_dated ? place.series_ms : std::nullopt;
}

std::optional<WrittenTime> forecast_time_of(const SeriesSpec& series, const SamplePlace& place,
                                            std::size_t step) {
  if (!place.forecast_time || step >= series.earlier_steps.size()) return place.forecast_time;
  const std::int64_t last = series.ahead_ms + static_cast<std::int64_t>(series.ahead_rows);
  return time_after(*place.forecast_time, (series.earlier_steps[step] - last) * place.step_unit_ms);
}

}  // namespace signet
