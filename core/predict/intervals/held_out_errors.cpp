#include "core/predict/intervals/held_out_errors.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "core/base/from_text.hpp"
#include "core/data/dataset.hpp"
#include "core/data/holdout/holdout.hpp"
#include "core/predict/forecasts/forecast_steps.hpp"
#include "core/predict/predictor.hpp"

namespace signet {
namespace held_out_errors_detail {

/// The limit of the errors in a model file, unless that leaves fewer than kRowsMin rows.
constexpr std::size_t kValuesMax = 65'536, kRowsMin = 39;
/// The quantiles of a regression are a quarter of a percent apart.
constexpr std::size_t kQuantilesMax = 399, kSamplesMax = 20'000;

/// Four digits keep the model file short.
float shortened(float value) {
  std::array<char, 32> digits;
  const auto [end, code] = std::to_chars(digits.data(), digits.data() + digits.size(), value,
                                         std::chars_format::scientific, 3);
  return from_text<float>({digits.data(), end}).value_or(NAN);
}

std::vector<ErrorRow> errors_of(Predictor& predictor, const Dataset& data,
                                std::span<const std::size_t> samples) {
  const std::size_t outputs = predictor.outputs_count();
  const std::vector<MainOutput> main = main_outputs(predictor.card().data.series, outputs);
  std::vector<ErrorRow> rows;
  for (const std::size_t sample : samples) {
    const Predictions& found = predictor.predict(data, sample, 1);
    ErrorRow& row = rows.emplace_back();
    if (!data.periods().empty()) row.ms = data.periods()[sample].made_ms;
    for (const MainOutput& each : main) {
      const float last = found.last_values.empty() ? 0 : found.last_values[each.output];
      const float truth = data.targets()[sample * outputs + each.output] + last;
      row.errors.push_back(shortened(truth - found.outputs[each.output]));
    }
  }
  return rows;
}

PastErrors errors_of_forecast(Predictor& predictor, const Dataset& data) {
  const ModelCard& card = predictor.card();
  const auto made_ms = [&](std::size_t sample) { return data.periods()[sample].made_ms; };
  std::map<std::uint32_t, std::vector<std::size_t>> groups;
  for (const std::size_t sample : split_holdout(data, card.holdout).held)
    groups[data.periods()[sample].group].push_back(sample);
  const auto are_in_one_period = [&, ms = error_period_ms(card.data.series)](auto a, auto b) {
    return made_ms(a) && made_ms(b) && *made_ms(a) / ms == *made_ms(b) / ms;
  };
  PastErrors errors;
  for (auto& [group, samples] : groups) {
    if (!std::ranges::is_sorted(samples, {}, made_ms))
      std::ranges::stable_sort(samples, {}, made_ms);
    samples.erase(std::unique(samples.begin(), samples.end(), are_in_one_period), samples.end());
    const std::size_t most =
        std::clamp(kValuesMax / groups.size() / card.errors_count(), kRowsMin, kErrorRowsMax);
    errors[group] =
        errors_of(predictor, data, std::span(samples).last(std::min(most, samples.size())));
  }
  return errors;
}

PastErrors errors_of_regression(Predictor& predictor, std::span<const Dataset* const> boards) {
  std::vector<std::vector<float>> targets(predictor.outputs_count());
  for (const Dataset* data : boards) {
    const std::vector<std::uint32_t> held = split_holdout(*data, predictor.card().holdout).held;
    std::vector<std::size_t> samples;
    for (std::size_t i = 0; i < held.size(); i += held.size() / kSamplesMax + 1)
      samples.push_back(held[i]);
    for (const ErrorRow& row : errors_of(predictor, *data, samples))
      if (std::ranges::all_of(row.errors, [](float error) { return std::isfinite(error); }))
        for (std::size_t i = 0; i < targets.size(); ++i) targets[i].push_back(row.errors[i]);
  }
  const std::size_t count = targets.front().size();
  if (count == 0) return {};
  std::vector<ErrorRow> rows(
      std::min(count, std::clamp(kValuesMax / targets.size(), kRowsMin, kQuantilesMax)));
  for (std::vector<float>& errors : targets) {
    std::ranges::sort(errors);
    for (std::size_t i = 0; i < rows.size(); ++i)
      rows[i].errors.push_back(errors[(i + 1) * (count + 1) / (rows.size() + 1) - 1]);
  }
  return {{group_key(""), std::move(rows)}};
}

std::optional<std::int64_t> newest_target_ms(const Dataset& data) {
  if (data.periods().empty() || !data.periods()[0].made_ms) return std::nullopt;
  std::int64_t newest = data.periods()[0].last;
  for (std::size_t i = 1; i < data.size(); ++i) newest = std::max(newest, data.periods()[i].last);
  return newest;
}

}  // namespace held_out_errors_detail

std::int64_t error_period_ms(const SeriesSpec& series) {
  constexpr std::int64_t kHourMs = 3'600'000, kRowsMax = 12;
  // Rows that are an hour apart may be a little early or late.
  if (2 * series.row_interval_ms > kHourMs) return kHourMs / 4;
  return std::clamp<std::int64_t>(kRowsMax * series.row_interval_ms, 1, kHourMs);
}

TrainedModel with_held_out_errors(TrainedModel model, std::span<const Dataset* const> boards) {
  using namespace held_out_errors_detail;
  const ModelSpec& spec = model.card.model;
  const bool is_forecast = model.card.forecasts_changes();
  const auto fits = [&](const Dataset* data) { return data->targets_count() == spec.outputs; };
  if (!is_regression(spec.loss) || external_parameters(spec) > 0 ||
      !std::ranges::all_of(boards, fits) || (is_forecast && boards.size() != 1))
    return model;
  Predictor predictor(std::move(model));
  PastErrors errors = is_forecast ? errors_of_forecast(predictor, *boards.front())
                                  : errors_of_regression(predictor, boards);
  model = std::move(predictor).release();
  model.card.held_out_errors = std::move(errors);
  if (is_forecast) model.card.trained_until_ms = newest_target_ms(*boards.front());
  return model;
}

}  // namespace signet
