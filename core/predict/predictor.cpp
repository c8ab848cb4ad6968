#include "core/predict/predictor.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <span>
#include <type_traits>
#include <utility>

#include "core/base/check.hpp"
#include "core/data/anomaly/running.hpp"
#include "core/data/dataset.hpp"
#include "core/data/derived/changes.hpp"
#include "core/data/derived/derived_names.hpp"
#include "core/data/levels.hpp"
#include "core/model/losses.hpp"
#include "core/predict/trained_inputs.hpp"

namespace signet {

namespace {

constexpr double kPartMax = 1e37;  // The parts of a column add up to a float.

/// The mean of the squared differences, which it leaves in `parts`.
double squared_error(std::span<const float> inputs, std::span<const float> outputs,
                     std::span<double> parts) {
  double sum = 0;
  for (std::size_t i = 0; i < parts.size(); ++i) {
    const double away = double{outputs[i]} - double{inputs[i]};
    sum += parts[i] = away * away;
  }
  return sum / static_cast<double>(parts.size());
}

}  // namespace

const char* to_string(AlarmPhase phase) {
  return std::array{"off", "start", "on", "end"}.at(static_cast<std::size_t>(phase));
}

const char* to_string(ForecastSource source) {
  return std::array{"model", "blend", "last_value", "yesterday"}.at(
      static_cast<std::size_t>(source));
}

std::optional<FaultThreshold> fault_threshold(const ModelCard& card,
                                              std::optional<double> probability) {
  if (!probability || !names_faults(card)) return std::nullopt;
  const auto normal = label_named(card.data.normal_class, card.class_names);
  if (!normal || std::cmp_greater_equal(*normal, card.model.outputs)) return std::nullopt;
  return FaultThreshold{static_cast<std::size_t>(*normal), *probability};
}

Predictor::Predictor(TrainedModel model)
    : model_(std::move(model)),
      scale_(card().normalisation.deviation),
      filler_(card().missing_values()),
      ranges_(input_limits(card())),
      reading_columns_(reading_columns(card())) {
  predictions_.fault_threshold = fault_threshold(card(), card().fault_probability);
  if (card().has_running_inputs()) {
    const auto columns = source_columns(card().data, card().feature_names);
    for (const RunningInput& input : running_inputs(card().data, columns))
      column_of_.push_back(input.column);
  }
  if (card().forecasts_changes())
    earlier_ = earlier_inputs(card().feature_names, card().data.target_columns,
                              card().data.series.steps_count());
  // Reciprocals, because the training multiplies instead of dividing.
  for (float& value : scale_) value = 1.0F / value;
}

std::size_t Predictor::samples_at_once() const {
  constexpr std::size_t kFloats = std::size_t{1} << 18;  // 1 MiB of features
  return std::clamp<std::size_t>(kFloats / card().inputs_count(), 1, 1024);
}

const Predictions& Predictor::predict(const Dataset& data, std::size_t first, std::size_t count) {
  SIGNET_CHECK(data.features_count() == card().inputs_count(), "data with the model's features");
  SIGNET_CHECK(first <= data.size() && count <= data.size() - first, "samples that are there");
  if (data.window_rows() != nullptr) return predict(data.laid_out(first, count), 0, count);
  const auto rows = data.rows().read(first, count, buffer_);
  if (rows) {
    std::visit([&](const auto& raw) { normalise(raw.data(), count); }, *rows);
  } else {  // Samples that cannot be read have no values.
    features_.assign(count * data.features_count(), NAN);
    predictions_.readings.assign(count * reading_columns_.size(), NAN);
    predictions_.last_values.assign(count * earlier_.size(), NAN);
    predictions_.yesterday = predictions_.last_week = predictions_.last_values;
  }

  predictions_.samples = count;
  predictions_.outputs.resize(count * outputs_count());
  model_.network.predict(model_.parameters, features_, predictions_.outputs);
  switch (card().model.loss) {
    case LossKind::SoftmaxCrossEntropy: softmax(predictions_.outputs, outputs_count()); break;
    case LossKind::MeanAbsoluteError:
    case LossKind::MeanSquaredError: {
      const Normalisation& scale = card().target_normalisation;
      for (std::size_t i = 0; i < predictions_.outputs.size() && !scale.mean.empty(); ++i) {
        const std::size_t entry = scale.mean.size() == 1 ? 0 : i % scale.mean.size();
        float& value = predictions_.outputs[i];
        value = value * scale.deviation[entry] + scale.mean[entry];
      }
      for (std::size_t i = 0; i < predictions_.last_values.size(); ++i)
        predictions_.outputs[i] += predictions_.last_values[i];
      keep_above_zero(card().rests_at_zero, predictions_.outputs);
      predictions_.sources.assign(predictions_.last_values.size(), ForecastSource::Model);
      break;
    }
    case LossKind::Reconstruction: measure_errors(); break;
  }
  return predictions_;
}

void Predictor::measure_errors() {
  const std::size_t width = outputs_count();
  const SeriesSpec& series = card().data.series;
  predictions_.errors.clear();
  predictions_.most_different.clear();
  predictions_.column_parts.clear();
  std::vector<double> parts(width);
  for (std::size_t sample = 0; sample < predictions_.samples; ++sample) {
    const auto inputs = std::span(features_).subspan(sample * width, width);
    const auto outputs = std::span(predictions_.outputs).subspan(sample * width, width);
    predictions_.errors.push_back(card().baseline.empty()
                                      ? squared_error(inputs, outputs, parts)
                                      : card().baseline.score(inputs, outputs, parts));
    if (card().has_running_inputs()) {
      add_column_parts(parts);
    } else {
      const auto input = static_cast<std::size_t>(std::ranges::max_element(parts) - parts.begin());
      predictions_.most_different.push_back(series.keeps_windows() ? input / series.rows : input);
    }
  }
}

void Predictor::add_column_parts(std::span<const double> parts) {
  std::vector<float>& all = predictions_.column_parts;
  const std::size_t first = all.size();
  all.resize(first + std::ranges::max(column_of_) + 1);
  const auto own = std::span(all).subspan(first);
  for (std::size_t i = 0; i < parts.size(); ++i)
    own[column_of_[i]] += static_cast<float>(std::clamp(parts[i], -kPartMax, kPartMax));
  predictions_.most_different.push_back(
      static_cast<std::size_t>(std::ranges::max_element(own) - own.begin()));
}

template <typename T>
void Predictor::normalise(const T* raw, std::size_t count) {
  const std::size_t width = card().inputs_count();
  const std::vector<float>& mean = card().normalisation.mean;
  features_.resize(count * width);
  for (std::size_t i = 0, input = 0; i < features_.size();
       ++i, input = input + 1 < width ? input + 1 : 0) {
    auto value = static_cast<float>(raw[i]);
    if constexpr (std::is_floating_point_v<T>)  // bytes are never missing
      if (std::isnan(value)) value = entry_of(filler_, input);
    value = clipped(input, value);
    features_[i] = mean.empty() ? value : (value - entry_of(mean, input)) * entry_of(scale_, input);
  }
  predictions_.readings.clear();
  for (std::size_t sample = 0; sample < count; ++sample)
    for (const ReadingColumn& column : reading_columns_)
      predictions_.readings.push_back(static_cast<float>(raw[sample * width + column.input]));
  if (!card().forecasts_changes()) return;
  hide_inputs(card().data.target_columns.size(), card().normalisation, width, features_);
  for (auto* answers :
       {&predictions_.last_values, &predictions_.yesterday, &predictions_.last_week})
    answers->clear();
  for (std::size_t sample = 0; sample < count; ++sample) add_trivial_answers(raw + sample * width);
}

template <typename T>
void Predictor::add_trivial_answers(const T* sample) {
  const std::size_t targets = card().data.target_columns.size();
  for (std::size_t output = 0; output < earlier_.size(); ++output) {
    const auto last = static_cast<float>(sample[output % targets]);
    const auto value_of = [&](std::optional<std::size_t> input) {
      const float change = input ? static_cast<float>(sample[*input]) : 0;
      return std::isnan(change) ? last : last + change;
    };
    predictions_.last_values.push_back(last);
    predictions_.yesterday.push_back(value_of(earlier_[output].yesterday));
    predictions_.last_week.push_back(value_of(earlier_[output].last_week));
  }
}

Judgement Predictor::judge(BatchView answers) {
  answers.features = features_;
  return model_.network.judge(model_.parameters, answers);
}

std::vector<double> errors_on(Predictor& predictor, const Dataset& data) {
  std::vector<double> errors;
  const std::size_t most = predictor.samples_at_once();
  for (std::size_t first = 0; first < data.size(); first += most) {
    const auto& found = predictor.predict(data, first, std::min(most, data.size() - first));
    errors.insert(errors.end(), found.errors.begin(), found.errors.end());
  }
  return errors;
}

std::size_t class_of(const Predictions& predictions, std::size_t sample) {
  const std::size_t width = predictions.outputs.size() / predictions.samples;
  const auto row = std::span(predictions.outputs).subspan(sample * width, width);
  const auto& threshold = predictions.fault_threshold;
  if (!threshold) return static_cast<std::size_t>(std::ranges::max_element(row) - row.begin());
  const std::size_t normal = threshold->normal_class;
  std::size_t best = normal;
  if (1 - double{row[normal]} < threshold->probability) return best;
  for (std::size_t i = 0; i < width; ++i)
    if (i != normal && (best == normal || row[i] > row[best])) best = i;
  return best;
}

void keep_above_zero(const std::vector<bool>& rests_at_zero, std::span<float> values) {
  for (std::size_t i = 0; !rests_at_zero.empty() && i < values.size(); ++i)
    if (values[i] < 0 && rests_at_zero[i % rests_at_zero.size()]) values[i] = 0;
}

DataSpec input_settings(const ModelCard& card) {
  DataSpec spec = card.data;
  spec.input = card.model.input;
  if (!card.feature_names.empty()) spec.feature_columns = source_columns(spec, card.feature_names);
  if (card.class_names.empty()) return spec;
  spec.class_names = card.class_names;
  spec.gathers_classes = false;
  return spec;
}

}  // namespace signet
