// Appends the features of data.time: the place of a row's time in the day or week, on a circle.
#include <algorithm>
#include <array>
#include <cmath>
#include <memory>
#include <numbers>
#include <optional>
#include <span>
#include <utility>

#include "core/base/error.hpp"
#include "core/input/features/step.hpp"
#include "core/input/table/time_columns.hpp"

namespace signet {
namespace {

class TimeFeatureStep final : public RowFilter {
 public:
  using RowFilter::RowFilter;

  Status begin(const RowLayout& layout) override {
    layout_ = layout;
    // Arrays have no times, and must contain these features.
    if (!layout.has_times) return RowFilter::begin(layout);
    for (std::string& name : time_feature_names(spec().series))
      layout_.columns.push_back(std::move(name));
    layout_.shape = {layout_.columns.size()};
    return RowFilter::begin(layout_);
  }

  Status add(InputRow& row) override {
    if (!layout_.has_times || (row.problem && !row.has_features())) return RowFilter::add(row);
    values_.clear();
    append_floats(row.features, values_);
    append_time_features(spec().series, row.time, values_);
    if (row.time && row.time->is_ambiguous() &&
        std::ranges::count(spec().series.time_features, TimeFeature::Weekday) > 0)
      row.problem = with_place({layout_.file, row.line}, ambiguous_date(row.time_text));
    row.features = std::span<const float>(values_);
    return RowFilter::add(row);
  }

 private:
  RowLayout layout_;
  std::vector<float> values_;
};

std::array<float, 2> on_circle(double turn) {
  const double angle = 2 * std::numbers::pi * turn;
  return {static_cast<float>(std::sin(angle)), static_cast<float>(std::cos(angle))};
}

std::array<float, 2> place_in_cycle(TimeFeature feature, const WrittenTime& time) {
  constexpr double day_ms = 86'400'000;
  static const auto weekdays = [] {
    std::array<std::array<float, 2>, 7> all{};
    for (std::size_t day = 0; day < all.size(); ++day)
      all[day] = on_circle(static_cast<double>(day) / static_cast<double>(all.size()));
    return all;
  }();
  if (feature == TimeFeature::Hour && time.has_clock) return on_circle(time.clock_ms / day_ms);
  if (feature == TimeFeature::Weekday && time.has_date && !time.is_ambiguous())
    return weekdays.at(static_cast<std::size_t>(time.weekday()));
  return {NAN, NAN};
}

}  // namespace

void append_time_features(const SeriesSpec& series, const std::optional<WrittenTime>& time,
                          std::vector<float>& values) {
  for (const TimeFeature feature : series.time_features)
    for (const float value : place_in_cycle(feature, time.value_or(WrittenTime())))
      values.push_back(value);
}

std::unique_ptr<RowSink> make_time_features(Reading& reading, RowSink& next) {
  return reading.spec.series.time_features.empty()
             ? nullptr
             : std::make_unique<TimeFeatureStep>(reading, next);
}

}  // namespace signet
