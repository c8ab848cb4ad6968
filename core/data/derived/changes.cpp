#include "core/data/derived/changes.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "core/data/derived/derived_names.hpp"
#include "core/data/settings/steps.hpp"

namespace signet {
namespace changes_detail {

/// The rows that a forecast sees of a column that is no target. More rows only cost memory.
constexpr std::size_t kOtherRows = 6;

/// ChangeInput::what for the value that is `days` before the time that a forecast is for.
std::string days_before_forecast(std::int64_t days) {
  return "ahead-" + std::to_string(days) + "d";
}

std::string of_step(std::size_t step, const char* what) {
  return "step" + std::to_string(step + 1) + what;
}

/// One step sees each of the last seven days. That would be too many inputs for a curve, whose
/// steps see the newest day, the same weekday, and the mean of the seven.
void add_days(const SeriesSpec& series, std::size_t target, std::vector<ChangeInput>& inputs) {
  const std::vector<std::int64_t> steps = steps_of(series);
  const std::vector<std::size_t> main = main_steps(steps.size());
  for (std::size_t step = 0; step < steps.size(); ++step) {
    const std::int64_t ahead_ms =
        steps[step] * (series.ahead_rows > 0 ? series.row_interval_ms : 1);
    const std::int64_t first = ahead_ms / kMsPerDay + 1;
    const auto add = [&](std::string what, std::int64_t days, std::int64_t mean_of = 1) {
      inputs.push_back({target, std::move(what), 0, days * kMsPerDay - ahead_ms, 0, mean_of});
    };
    if (!series.is_curve()) {
      for (std::int64_t days = first; days < first + kEarlierDays; ++days)
        add(days_before_forecast(days), days);
      continue;
    }
    add(of_step(step, "-day"), first);
    if (!std::ranges::binary_search(main, step)) continue;
    add(of_step(step, "-week"), (first + kEarlierDays - 1) / kEarlierDays * kEarlierDays);
    add(of_step(step, "-mean"), first, kEarlierDays);
  }
  // They show how today differs from those days.
  for (const std::int64_t days : {std::int64_t{1}, kEarlierDays})
    inputs.push_back({target, "-" + std::to_string(days) + "d", 0, days * kMsPerDay});
}

void add_known(const SeriesSpec& series, std::size_t column, std::vector<ChangeInput>& inputs) {
  const std::vector<std::int64_t> steps = steps_of(series);
  for (const std::size_t step : main_steps(steps.size()))
    inputs.push_back({column, of_step(step, ""), 0, 0, steps[step]});
}

}  // namespace changes_detail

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
  if (rows_per_day(spec.series) > 0)
    for (const std::size_t target : targets) changes_detail::add_days(spec.series, target, inputs);
  for (std::size_t column = 0; column < columns.size(); ++column)
    if (is_known_column(spec, columns[column]))
      changes_detail::add_known(spec.series, column, inputs);
  std::stable_partition(inputs.begin(), inputs.end(),
                        [](const ChangeInput& input) { return input.days == 1; });
  return inputs;
}

bool is_known_column(const DataSpec& spec, const std::string& column) {
  return std::ranges::any_of(spec.series.known_columns, [&](const std::string& known) {
    return column == known ||
           (column.starts_with(known + "=") &&
            std::ranges::count(spec.table.categories, known, &Category::column) > 0);
  });
}

std::vector<EarlierInputs> earlier_inputs(const std::vector<std::string>& names,
                                          const std::vector<std::string>& targets,
                                          std::size_t steps) {
  using namespace changes_detail;
  std::map<std::string_view, std::size_t> places;
  for (std::size_t i = 0; i < names.size(); ++i) places.emplace(names[i], i);
  std::vector<EarlierInputs> all;
  for (std::size_t step = 0; step < steps; ++step)
    for (const std::string& target : targets) {
      const auto find = [&](const char* what, std::int64_t days) {
        const auto found = places.find(
            derived_name(target, steps > 1 ? of_step(step, what) : days_before_forecast(days)));
        return found == places.end() ? std::nullopt : std::optional(found->second);
      };
      all.push_back({find("-day", 1), find("-week", kEarlierDays)});
    }
  return all;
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

bool has_no_level(const DataSpec& spec, const std::string& column) {
  return spec.series.drifts && !is_known_column(spec, column) &&
         std::ranges::count(spec.target_columns, column) == 0 &&
         std::ranges::count(derived_features(spec), column) == 0;
}

}  // namespace signet
