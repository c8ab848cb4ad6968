#include "core/predict/forecasts/forecast_fallback.hpp"

#include <cmath>

#include "tests/support/catch.hpp"

namespace signet::test {
namespace forecast_fallback_test {

constexpr std::int64_t kHourMs = 3'600'000;

SeriesSpec two_ahead(bool by_rows) {
  SeriesSpec series;
  series.rows = 24;
  series.derive = Derive::Changes;
  series.row_interval_ms = kHourMs;
  series.ahead_rows = by_rows ? 2 : 0;
  series.ahead_ms = by_rows ? 0 : 2 * kHourMs;
  return series;
}

/// Returns the answer for one row.
float answer(ForecastFallback& fallback, int hour, float last, float model,
             const std::string& group = "") {
  Predictions predictions;
  predictions.samples = 1;
  predictions.outputs = {model};
  predictions.last_values = {last};
  predictions.sources = {ForecastSource::Model};
  predictions.yesterday = predictions.last_values;
  SamplePlace place;
  place.group = group;
  place.series_ms = hour * kHourMs + (hour % 3) * std::int64_t{20'000};
  place.series_rows = static_cast<std::size_t>(hour) + 1;
  place.begins_series = hour == 0;
  const std::size_t changed = fallback.apply(predictions, {&place, 1});
  CHECK(changed == (is_trivial(predictions.sources[0]) ? 1U : 0U));
  return predictions.outputs[0];
}

/// The value rises by 1 each hour, so that the last value misses by 2. Returns the hours at which
/// the answer changes between the model and the last value.
template <typename Error>
std::vector<int> switches(ForecastFallback& fallback, const Error& error_at) {
  std::vector<int> hours;
  for (int hour = 0; hour < 600; ++hour) {
    const auto last = static_cast<float>(hour);
    const bool is_last = answer(fallback, hour, last, last + 2 + error_at(hour)) == last;
    if (is_last != (hours.size() % 2 == 1)) hours.push_back(hour);
  }
  return hours;
}

TEST_CASE("the last value answers while the model is clearly worse", "[core][predict][forecast]") {
  using Hours = std::vector<int>;
  for (const bool by_rows : {false, true}) {
    ForecastFallback fallback(two_ahead(by_rows));
    // The 24th error is known at hour 25.
    CHECK(switches(fallback, [](int /*hour*/) { return 2.7F; }) == Hours{25});
    CHECK(switches(fallback, [](int /*hour*/) { return 2.5F; }).empty());
    // 44 errors of 10 exceed 1.3 x 168 x 2; they leave the week one by one.
    CHECK(switches(fallback, [](int hour) { return hour >= 200 && hour < 300 ? 10.0F : 0.0F; }) ==
          Hours{200 + 43 + 2, 300 - 44 + 168 + 2});
    CHECK(switches(fallback, [](int hour) { return hour == 50 ? 1e30F : 2.5F; }) ==
          Hours{52, 52 + 168});
  }
}

TEST_CASE("each group is judged by its own rows", "[core][predict][forecast]") {
  ForecastFallback fallback(two_ahead(false));
  for (int hour = 0; hour < 30; ++hour) {
    const auto last = static_cast<float>(hour);
    CHECK(answer(fallback, hour, last, last + 2, "good") == last + 2);
    CHECK(answer(fallback, hour, last, last + 9, "bad") == (hour < 25 ? last + 9 : last));
  }
}

TEST_CASE("a forecast is not compared with a value after a gap", "[core][predict][forecast]") {
  ForecastFallback fallback(two_ahead(false));
  // The model is right about each value that follows two hours later.
  for (int hour = 0; hour < 900; hour += hour % 10 == 4 ? 6 : 1) {
    const auto last = static_cast<float>(hour % 10);
    CHECK(answer(fallback, hour, last, hour % 10 < 3 ? last + 2 : 1000) != last);
  }
}

TEST_CASE("an output that is no number becomes the last value", "[core][predict][forecast]") {
  ForecastFallback fallback(two_ahead(false));
  CHECK(answer(fallback, 0, 5, NAN) == 5);
}

}  // namespace forecast_fallback_test
}  // namespace signet::test
