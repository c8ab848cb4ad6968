// Gives the rows of a forecast the time that it is for and, as targets, their own values of these
// columns. ForecastTargets exchanges them for later ones when all rows are known.
#include <algorithm>
#include <memory>
#include <span>
#include <variant>

#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/input/features/step.hpp"

namespace signet {
namespace {

class ForecastStep final : public RowFilter {
 public:
  using RowFilter::RowFilter;

  Status begin(const RowLayout& layout) override {
    file_ = layout.file;
    places_.clear();
    if (!reading().answers || layout.shape.empty()) return RowFilter::begin(layout);
    for (const std::string& name : spec().target_columns) {
      const auto found = std::ranges::find(layout.columns, name);
      if (found == layout.columns.end())
        return error_in(
            {file_}, ErrorKind::Mismatch,
            "the target " + quoted_text(name) + " of the forecast is not a numeric column",
            "correct data.targets");
      places_.push_back(static_cast<std::size_t>(found - layout.columns.begin()));
    }
    return RowFilter::begin(layout);
  }

  Status add(InputRow& row) override {
    if (!row.has_features()) return RowFilter::add(row);
    targets_.clear();
    for (const std::size_t place : places_)
      targets_.push_back(std::get<std::span<const float>>(row.features)[place]);
    row.targets = targets_;
    const SeriesSpec& series = spec().series;
    // Garbled times can give any interval.
    constexpr std::int64_t ahead_ms_max = std::int64_t{1} << 42;
    const auto rows = static_cast<std::int64_t>(series.ahead_rows);
    const std::int64_t usual_ms = reading().usual_interval_ms;
    const bool known = rows == 0 || (usual_ms > 0 && usual_ms < ahead_ms_max / rows);
    if (known && row.time && !row.time->is_ambiguous())
      row.forecast_time = time_after(*row.time, series.ahead_ms + rows * usual_ms);
    return RowFilter::add(row);
  }

 private:
  std::string file_;
  std::vector<std::size_t> places_;  // of the targets among the features
  std::vector<float> targets_;
};

}  // namespace

std::unique_ptr<RowSink> make_forecast(Reading& reading, RowSink& next) {
  return reading.spec.series.forecasts() ? std::make_unique<ForecastStep>(reading, next) : nullptr;
}

}  // namespace signet
