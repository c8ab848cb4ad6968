#include "core/input/features/step.hpp"

#include <algorithm>
#include <variant>

#include "core/base/text.hpp"
#include "core/data/array.hpp"

namespace signet {

using MakeStep = std::unique_ptr<RowSink>(Reading& reading, RowSink& next);
MakeStep make_backbone, make_row_interval, make_model_checks, make_resample, make_known_columns,
    make_periods, make_time_order, make_early_end, make_late_samples, make_bad_readings;
MakeStep make_recent, make_labels, make_missing, make_time_features, make_column_order,
    make_row_order, make_windows, make_categories, make_forecast, make_recordings, make_logarithms;

std::span<const FeatureStep> feature_steps() {
  static constexpr FeatureStep kTable[] = {
      {"backbone", make_backbone},
      {"early_end", make_early_end},
      {"recent", make_recent},
      {"labels", make_labels},
      {"missing", make_missing},
      {"categories", make_categories},
      {"time_features", make_time_features},
      {"column_order", make_column_order},
      {"row_order", make_row_order},
      {"resample", make_resample},
      {"time_order", make_time_order},
      {"row_interval", make_row_interval},
      {"periods", make_periods},
      {"known_columns", make_known_columns},
      {"windows", make_windows},
      {"recordings", make_recordings},
      {"forecast", make_forecast},
      {"model_checks", make_model_checks},
      {"bad_readings", make_bad_readings},
      {"logarithms", make_logarithms},
      {"late_samples", make_late_samples},
  };
  return kTable;
}

HeldRow::HeldRow(const InputRow& row) : row_(row), group_(row.group) {
  append_floats(row.features, values_);
  append_floats(row.targets, values_);
  row_.label_text.reset();
  row_.time_text = {};
}

InputRow HeldRow::row() const {
  InputRow row = row_;
  row.features = std::span(values_).first(values_.size() - row_.targets.size());
  row.targets = std::span(values_).last(row_.targets.size());
  row.group = group_;
  return row;
}

void append_floats(const FeatureView& features, std::vector<float>& values) {
  std::visit([&](auto more) { values.insert(values.end(), more.begin(), more.end()); }, features);
}

std::string Disorder::warning(const std::string& effect) const {
  return "the time goes backwards at " + counted(rows, "row") + ", first at " + place_text(first) +
         ", " + effect + "; put the rows in order, or set data.group or data.time_column";
}

std::vector<std::size_t> row_shape(const DataSpec& spec) {
  if (spec.series.derives()) return {};
  if (!spec.series.windows() || spec.input.empty()) return spec.input;
  return {std::max<std::size_t>(1, element_count(spec.input).value_or(0) / spec.series.rows)};
}

}  // namespace signet
