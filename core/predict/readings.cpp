#include "core/predict/readings.hpp"

#include <algorithm>
#include <cmath>

#include "core/data/derived/derived_names.hpp"
#include "core/data/derived/logarithms.hpp"
#include "core/data/derived/statistics.hpp"

namespace signet {

bool names_faults(const ModelCard& card) {
  return card.model.loss == LossKind::SoftmaxCrossEntropy && is_of_faults(card.data);
}

float ReadingColumn::in_own_unit(float value) const {
  if (form == Form::Logarithm) return signed_exp(value);
  return form == Form::Amplitude ? std::pow(value, 1 / kAmplitudeExponent) : value;
}

std::vector<ReadingColumn> reading_columns(const ModelCard& card) {
  using enum ReadingColumn::Form;
  if (!names_faults(card) && card.model.loss != LossKind::Reconstruction) return {};
  const SeriesSpec& series = card.data.series;
  const std::vector<std::string>& inputs = card.feature_names;
  const std::vector<std::string> columns = source_columns(card.data, inputs);
  const std::vector<std::string> computed = derived_features(card.data);
  const std::vector<std::size_t> logarithms = logarithm_places(card.data.table, columns);
  const std::size_t rows = series.keeps_windows() ? series.rows : 1;
  const auto input_of = [&inputs](const std::string& column, const char* what) {
    return static_cast<std::size_t>(std::ranges::find(inputs, derived_name(column, what)) -
                                    inputs.begin());
  };
  std::vector<ReadingColumn> readings;
  for (std::size_t i = 0; i < columns.size(); ++i) {
    if (std::ranges::count(computed, columns[i]) > 0) continue;
    const auto form = std::ranges::count(logarithms, i) > 0 ? Logarithm : Plain;
    if (series.derive != Derive::Statistics || series.rows < kStatisticsRowsMin) {
      readings.push_back({columns[i], i * rows + rows - 1, form});
      continue;
    }
    readings.push_back({columns[i], input_of(columns[i], "mean"), form});
    readings.push_back(
        {"variation of " + columns[i], input_of(columns[i], "deviation"), Amplitude});
  }
  // A file may have any names.
  std::erase_if(readings, [&card](const auto& one) { return one.input >= card.inputs_count(); });
  return readings;
}

}  // namespace signet
