#include "core/predict/trained_inputs.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>

#include "core/data/derived/changes.hpp"
#include "core/data/derived/derived_names.hpp"
#include "core/data/derived/logarithms.hpp"
#include "core/data/derived/statistics.hpp"
#include "core/data/settings/keys.hpp"

namespace signet {
namespace trained_inputs_detail {

/// Finds the ranges of a model's inputs and columns.
class RangeFinder {
 public:
  explicit RangeFinder(const ModelCard& card) : card_(card) {
    for (const std::string& column : derived_features(card.data)) exempt_.insert(column);
    // The level of a target may change for good. A forecast of changes adds it to its outputs
    // unclipped, but a network that reads plain windows must see it.
    if (!card.forecasts_changes())
      exempt_.insert(card.data.target_columns.begin(), card.data.target_columns.end());
    for (std::size_t i = 0; i < card.feature_names.size(); ++i)
      places_.emplace(card.feature_names[i], i);
  }

  bool has_wild_values() const {
    return is_regression(card_.model.loss) && card_.data.outliers != OutlierRule::Keep;
  }

  TrainedRange of_input(std::size_t input) const {
    const TrainedRange fleet = of_fleet(input);
    if (!has_range(card_.seen, input)) return fleet;
    TrainedRange range = of_file(input);
    if (has_wild_values() && !exempt_.contains(column_of(input))) {
      const float margin = 0.1F * (range.high - range.low);
      range.clip_low = std::min(fleet.low, range.low - margin);
      range.clip_high = std::max(fleet.high, range.high + margin);
    }
    if (!card_.seen.is_partial && !is_of_faults(card_.data)) return range;
    return joined(range, {fleet.low, fleet.high, false, range.clip_low, range.clip_high});
  }

  TrainedRange of_derived(const std::string& column) const {
    const auto range_of = [&](std::string_view what) {
      const auto found = places_.find(derived_name(column, what));
      return found == places_.end() ? TrainedRange() : of_input(found->second);
    };
    TrainedRange last = range_of("last");
    if (card_.data.series.derive == Derive::Statistics) {
      // A short window has its rows as inputs, and a long one their extremes.
      if (card_.data.series.rows >= kStatisticsRowsMin)
        return joined(last, joined(range_of("min"), range_of("max")));
      for (std::size_t back = 1; back < card_.data.series.rows; ++back)
        last = joined(last, range_of("-" + std::to_string(back)));
      return last;
    }
    if (std::ranges::count(card_.data.target_columns, column) == 0 &&
        !has_no_level(card_.data, column))
      return last;
    const TrainedRange steps = range_of("-1");
    const float jump_max = 2 * largest_step(column);
    if (std::isfinite(steps.clip_low))
      return {steps.clip_low, steps.clip_high, true, steps.clip_low, steps.clip_high, jump_max};
    // Single steps are more erratic than values, and a wrong unit is a large factor.
    const float reach = 2 * std::max(-steps.low, steps.high);
    return {.low = -reach, .high = reach, .of_steps = true, .jump_max = jump_max};
  }

 private:
  static TrainedRange joined(const TrainedRange& a, const TrainedRange& b) {
    return {std::min(a.low, b.low), std::max(a.high, b.high), false,
            std::min(a.clip_low, b.clip_low), std::max(a.clip_high, b.clip_high)};
  }

  /// The largest trained change of a target from one row to the next; infinite if it is unknown, or
  /// if the model does not check its sensors.
  float largest_step(const std::string& column) const {
    const auto found = places_.find(derived_name(column, "-1"));
    if (found == places_.end() || !card_.watches_gaps() ||
        std::ranges::count(card_.data.target_columns, column) == 0)
      return INFINITY;
    const TrainedRange steps =
        has_range(card_.seen, found->second) ? of_file(found->second) : of_fleet(found->second);
    const float largest = std::max(-steps.low, steps.high);
    return largest > 0 ? largest : INFINITY;
  }

  std::string column_of(std::size_t input) const {
    const SeriesSpec& series = card_.data.series;
    if (card_.feature_names.empty()) return "";
    const std::string& name =
        card_.feature_names.at(series.keeps_windows() ? input / series.rows : input);
    return series.derives() ? name.substr(0, name.rfind(':')) : name;
  }

  TrainedRange of_file(std::size_t input) const {
    return {entry_of(card_.seen.low, input), entry_of(card_.seen.high, input)};
  }

  /// Boards do not send their smallest and largest values, which are single cells.
  TrainedRange of_fleet(std::size_t input) const {
    const Normalisation& scale = card_.normalisation;
    if (scale.mean.empty() || (card_.model.input.size() > 1 && !card_.data.series.windows()))
      return {};
    const float mean = entry_of(scale.mean, input), deviation = entry_of(scale.deviation, input);
    const bool is_rare = card_.seen.is_partial && has_range(card_.seen, input) &&
                         varies_only_elsewhere(of_file(input), mean, deviation);
    // The faults of other boards are rare, and far from this board's normal values.
    const float reach = (is_rare || is_of_faults(card_.data) ? 100.0F : 10.0F) * deviation;
    return {mean - reach, mean + reach};
  }

  /// True if an input stays near the fleet's mean here, so that its deviation comes from rare
  /// values of other boards. One value in 10,000 is 100 deviations away. Constants have the
  /// deviation 1.
  static bool varies_only_elsewhere(const TrainedRange& own, float mean, float deviation) {
    return deviation != 1 && 2 * (own.high - own.low) < deviation &&
           5 * std::abs(std::min(std::max(mean, own.low), own.high) - mean) < deviation;
  }

  const ModelCard& card_;
  std::set<std::string> exempt_;               // columns that are never clipped
  std::map<std::string, std::size_t> places_;  // of the inputs, by their names
};

}  // namespace trained_inputs_detail

std::vector<TrainedRange> input_limits(const ModelCard& card) {
  const trained_inputs_detail::RangeFinder finder(card);
  if (!finder.has_wild_values() || !data_key("outliers").is_for(card.data.format) ||
      card.data.series.derive == Derive::Statistics)
    return {};
  std::vector<TrainedRange> ranges(card.inputs_count());
  for (std::size_t input = 0; input < ranges.size(); ++input)
    ranges[input] = finder.of_input(input);
  return ranges;
}

std::optional<TrainedInputs> trained_inputs(const ModelCard& card) {
  const trained_inputs_detail::RangeFinder finder(card);
  if (!data_key("missing").is_for(card.data.format)) return std::nullopt;
  TrainedInputs inputs{.rows = card.rows, .watches_gaps = card.watches_gaps()};
  excuse_gaps(card.often_empty, inputs.rows.usual);
  const SeriesSpec& series = card.data.series;
  // The score of running inputs tells how unusual they are.
  if (series.derive == Derive::Running) return inputs;
  if (series.derives()) {
    for (const std::string& column : source_columns(card.data, card.feature_names))
      inputs.ranges.push_back(finder.of_derived(column));
    return inputs;
  }
  for (std::size_t column = 0; column < card.columns_count(); ++column)
    inputs.ranges.push_back(finder.of_input(column * std::max<std::size_t>(1, series.rows)));
  for (const std::size_t column : logarithm_places(card.data.table, card.feature_names)) {
    TrainedRange& range = inputs.ranges[column];
    for (float* end : {&range.low, &range.high, &range.clip_low, &range.clip_high})
      *end = signed_exp(*end);
  }
  return inputs;
}

}  // namespace signet
