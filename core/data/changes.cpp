#include "core/data/changes.hpp"

#include <algorithm>
#include <set>

namespace signet {
namespace changes_detail {

/// The rows that a forecast sees of a column that is no target. More rows only cost memory.
constexpr std::size_t kOtherRows = 6;

void add_days(const SeriesSpec& series, std::size_t target, std::vector<ChangeInput>& inputs) {
  const std::int64_t ahead_ms =
      series.ahead_ms + static_cast<std::int64_t>(series.ahead_rows) * series.row_interval_ms;
  const std::int64_t first = ahead_ms / kMsPerDay + 1;
  for (std::int64_t days = first; days < first + kEarlierDays; ++days)
    inputs.push_back({target, days_before_forecast(days), 0, days * kMsPerDay - ahead_ms});
  // They show how today differs from those days.
  for (const std::int64_t days : {std::int64_t{1}, kEarlierDays})
    inputs.push_back({target, "-" + std::to_string(days) + "d", 0, days * kMsPerDay});
}

}  // namespace changes_detail

std::string days_before_forecast(std::int64_t days) {
  return "ahead-" + std::to_string(days) + "d";
}

std::vector<ChangeInput> change_inputs(const DataSpec& spec,
                                       const std::vector<std::string>& columns) {
  std::vector<std::size_t> targets;
  for (const std::string& name : spec.target_columns)
    if (const auto found = std::ranges::find(columns, name); found != columns.end())
      targets.push_back(static_cast<std::size_t>(found - columns.begin()));
  std::vector<std::size_t> others;
  for (std::size_t column = 0; column < columns.size(); ++column)
    if (std::ranges::count(targets, column) == 0) others.push_back(column);

  std::vector<ChangeInput> inputs;
  const auto add_rows = [&](const std::vector<std::size_t>& of, std::size_t first,
                            std::size_t end) {
    for (std::size_t back = first; back < end; ++back)
      for (const std::size_t column : of)
        inputs.push_back({column, back == 0 ? kLastValue : "-" + std::to_string(back), back});
  };
  add_rows(targets, 0, 1);
  add_rows(others, 0, 1);
  add_rows(targets, 1, spec.series.rows);
  const std::vector<std::string> derived = derived_features(spec);
  const std::set<std::string> without_past(derived.begin(), derived.end());
  std::erase_if(others, [&](std::size_t column) { return without_past.contains(columns[column]); });
  add_rows(others, 1, std::min(spec.series.rows, changes_detail::kOtherRows));
  if (rows_per_day(spec.series) == 0) return inputs;
  for (const std::size_t target : targets) changes_detail::add_days(spec.series, target, inputs);
  return inputs;
}

std::size_t rows_per_day(const SeriesSpec& series) {
  const std::int64_t ms = series.row_interval_ms;
  const bool has_days = ms >= kMsPerDay / kRowsPerDayMax && ms <= kMsPerDay;
  return has_days ? static_cast<std::size_t>((kMsPerDay + ms / 2) / ms) : 0;
}

bool is_hidden_input(std::size_t input, std::size_t targets, const Normalisation& normalisation) {
  return input < targets || (input < normalisation.mean.size() && normalisation.mean[input] == 0 &&
                             normalisation.deviation[input] == 1);
}

void hide_inputs(std::size_t targets, const Normalisation& normalisation, std::size_t width,
                 std::span<float> samples) {
  for (std::size_t input = 0; input < width; ++input)
    if (is_hidden_input(input, targets, normalisation))
      for (std::size_t at = input; at < samples.size(); at += width) samples[at] = 0;
}

}  // namespace signet
