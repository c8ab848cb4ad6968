// The intervals, the fallback and the messages of curves.
#include <cmath>

#include <nlohmann/json.hpp>

#include "core/model/file/past_errors_text.hpp"
#include "core/predict/forecasts/forecast_fallback.hpp"
#include "core/predict/intervals/intervals.hpp"
#include "core/predict/prediction_text.hpp"
#include "tests/core/predict/some_curves.hpp"
#include "tests/core/predict/some_models.hpp"
#include "tests/support/catch.hpp"

namespace signet::test {
namespace curves_test {

/// The model always answers 0, so that its errors are the true values.
Predictions answer(Intervals& intervals, const ModelCard& card, std::int64_t hour, float truth) {
  Predictions predictions = curve_answer(truth, std::vector<float>(card.model.outputs));
  const SamplePlace place = curve_place(card, hour);
  intervals.apply(predictions, {&place, 1});
  return predictions;
}

TEST_CASE("an interval has the ranks 2.9 and 26.1 of 28 days' errors at its hour",
          "[core][predict][curves]") {
  const ModelCard card = curve_card("1h");
  Intervals intervals;
  intervals.use(card, 0.8);
  Predictions last;
  for (int hour = 0; hour <= 24 * 40; ++hour) {
    const int day = hour / 24;
    last = answer(intervals, card, hour, hour % 24 == 1 ? static_cast<float>(day - 25) : 1000);
    CHECK(std::isnan(last.low[0]) == (hour < 9));
  }
  // The days 12 to 39 have the errors -13 to 14.
  CHECK(last.low[0] == Approx(-14 + 2.9));
  CHECK(last.high[0] == Approx(-14 + 26.1));
}

TEST_CASE("intervals start from held-out errors, ignore trained rows, and outlast a model",
          "[core][predict][curves]") {
  ModelCard card = curve_card("1h");
  for (int hour = 0; hour < 19; ++hour)
    card.held_out_errors[group_key("")].push_back(
        {curve_place(card, std::int64_t{24} * hour).series_ms, {static_cast<float>(hour - 9)}});
  card.trained_until_ms = curve_place(card, 24 * std::int64_t{30}).series_ms;
  Intervals intervals;
  intervals.use(card, 0.8);
  for (int hour = 0; hour <= 24 * 30; ++hour) {
    const Predictions found = answer(intervals, card, hour, 0);
    CHECK((found.low[0] == Approx(-8) && found.high[0] == Approx(8)));
  }
  for (int hour = 24 * 30 + 1; hour < 24 * 60; ++hour) answer(intervals, card, hour, 100);
  const auto saved = parse_past_errors(past_errors_text(intervals.errors()), 1);
  REQUIRE(saved);
  intervals.use(card, 0.8);
  CHECK(answer(intervals, card, 0, 0).high[0] == 100);
  CHECK(answer(intervals, card, 0, 0).low[0] == 0);  // It includes the forecast.
  intervals.use(curve_card("2h"), 0.8);
  CHECK(std::isnan(answer(intervals, curve_card("2h"), 0, 0).high[0]));
  intervals.use(card, 0.8);
  intervals.add_rows(*saved);
  CHECK(answer(intervals, card, 0, 0).high[0] == 100);
}

TEST_CASE("a forecast of the previous model still gets its error", "[core][predict][curves]") {
  const ModelCard card = curve_card("2h");
  Intervals intervals;
  for (int hour = 0; hour < 3; ++hour) {
    intervals.use(card, 0.8);
    answer(intervals, card, hour, 7);
  }
  CHECK(intervals.errors().at(group_key("")).at(0).errors == std::vector<float>{7});
}

TEST_CASE("invalid past errors are refused", "[core][predict][curves]") {
  CHECK(parse_past_errors(R"({"7":[[null,1,null]]})", 2));
  for (const char* text : {"[]", R"({"x":[]})", R"({"7":[[1,2]]})", R"({"7":[[1,2,"3"]]})",
                           R"({"7":[[1e19,2,3]]})", R"({"7":[[1,2,1e39]]})", R"({"7":[[1,2,3])"})
    CHECK_FALSE(parse_past_errors(text, 2));
}

TEST_CASE("the steps between main steps get interpolated bounds", "[core][predict][curves]") {
  ModelCard card = curve_card("1h..200h");
  ErrorRow row;
  for (const std::size_t step : main_steps(200)) row.errors.push_back(static_cast<float>(step));
  card.held_out_errors[group_key("")].assign(20, row);
  Intervals intervals;
  intervals.use(card, 0.8);
  const Predictions found = answer(intervals, card, 0, 0);
  for (std::size_t step = 0; step < 200; ++step) CHECK(found.high[step] == Approx(step));
}

TEST_CASE("only a model with enough errors has a coverage", "[core][predict][curves]") {
  const auto refusal = [](const ModelCard& card, double coverage) {
    const Status checked = check_coverage(card, coverage, "m");
    return checked ? "" : checked.error().message;
  };
  CHECK(refusal(threshold_model().card, 0.8).ends_with("leave out --coverage"));
  ModelCard card = regression_model().card;
  CHECK(refusal(card, 0.8).starts_with("m: does not store the prediction errors"));
  card.held_out_errors[group_key("")].assign(9, {{}, {1}});
  CHECK(refusal(card, 0.8).empty());
  CHECK(refusal(card, 0.9).starts_with(
      "m: has prediction errors for only 9 held-out samples, but this coverage needs at least 19"));
}

TEST_CASE("each step falls back to the last value by itself", "[core][predict][curves]") {
  const ModelCard card = curve_card("1h..96h");
  ForecastFallback fallback(card.data.series);
  Predictions found;
  for (int hour = 0; hour < 250; ++hour) {
    // The value rises by 1 each hour. The model is right up to the step of 11 hours.
    std::vector<float> outputs(96, 1e6);
    for (int step = 0; step < 11; ++step)
      outputs[static_cast<std::size_t>(step)] = static_cast<float>(hour + step + 1);
    found = curve_answer(static_cast<float>(hour), outputs);
    const SamplePlace place = curve_place(card, hour);
    fallback.apply(found, {&place, 1});
  }
  for (std::size_t step = 0; step < 96; ++step)
    CHECK(is_trivial(found.sources[step]) == (step >= 11));
}

TEST_CASE("the message of any curve fits into the attributes of Home Assistant",
          "[core][predict][curves]") {
  for (const std::size_t steps : {24U, 96U, 144U, 192U, 288U, 576U}) {
    CAPTURE(steps);
    const ModelCard card = curve_card(("5min.." + std::to_string(5 * steps) + "min").c_str());
    std::vector<float> outputs;
    for (std::size_t step = 0; step < steps; ++step)
      outputs.push_back(-21.98765F + 3 * std::sin(static_cast<float>(step)));
    Predictions found = curve_answer(0, outputs);
    found.low = found.high = outputs;
    PredictionFormat format;
    format.intervals = true;
    const std::string text =
        prediction_message(card, format, found, 0, curve_place(card, 0), {{"kw_error", NAN}});
    CHECK(text.size() <= kAttributeBytesMax);
    const auto json = nlohmann::json::parse(text);
    CHECK(json.at("forecast_time") == "2025-03-01T00:05:00+01:00");
    CHECK(json.at("kw_error").is_null());
    if (steps <= 96) {
      REQUIRE(json.at("forecast").size() == steps);
      CHECK(json.at("forecast")[23].at("time") == "2025-03-01T02:00:00+01:00");
      CHECK(json.at("forecast")[23].at("kw_high").get<float>() == Approx(outputs[23]));
    } else {
      CHECK(json.at("forecast_values").at("step_s") == 300);
      REQUIRE(json.at("forecast_values").at("kw").size() == steps);
      CHECK(json.at("forecast_values").at("kw_low")[23].get<float>() ==
            Approx(outputs[23]).margin(0.005));
    }
  }
}

}  // namespace curves_test
}  // namespace signet::test
