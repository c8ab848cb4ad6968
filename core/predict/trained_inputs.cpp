#include "core/predict/trained_inputs.hpp"

#include <algorithm>

#include "core/data/derived/changes.hpp"
#include "core/data/derived/derived_names.hpp"
#include "core/data/derived/logarithms.hpp"
#include "core/input/formats/format.hpp"

namespace signet {
namespace trained_inputs_detail {

TrainedRange range_of_input(const ModelCard& card, std::size_t input) {
  const auto entry = [&](const std::vector<float>& values) {
    return values[values.size() == 1 ? 0 : input];
  };
  if (!card.seen.low.empty()) return {entry(card.seen.low), entry(card.seen.high)};
  // Boards do not send their smallest and largest values, which are single cells.
  constexpr float deviations_max = 10;
  const Normalisation& scale = card.normalisation;
  if (scale.mean.empty() || (card.model.input.size() > 1 && !card.data.series.windows())) return {};
  const float reach = deviations_max * entry(scale.deviation);
  return {entry(scale.mean) - reach, entry(scale.mean) + reach};
}

TrainedRange range_of_derived(const ModelCard& card, const std::string& column) {
  const auto range_of = [&](std::string_view what) {
    const auto found = std::ranges::find(card.feature_names, derived_name(column, what));
    return found == card.feature_names.end()
               ? TrainedRange()
               : range_of_input(card, static_cast<std::size_t>(found - card.feature_names.begin()));
  };
  if (card.data.series.derive == Derive::Statistics)
    return {range_of("min").low, range_of("max").high};
  if (std::ranges::count(card.data.target_columns, column) == 0 && !has_no_level(card.data, column))
    return range_of("last");
  // Single steps are more erratic than values, and a wrong unit is a large factor.
  const TrainedRange steps = range_of("-1");
  const float reach = 2 * std::max(-steps.low, steps.high);
  return {-reach, reach, true};
}

}  // namespace trained_inputs_detail

std::optional<TrainedInputs> trained_inputs(const ModelCard& card) {
  using namespace trained_inputs_detail;
  const auto format = find_format(card.data.format);
  if (!format || !(*format)->supports("missing")) return std::nullopt;
  TrainedInputs inputs{card.rows};
  const SeriesSpec& series = card.data.series;
  // The score of running inputs tells how unusual they are.
  if (series.derive == Derive::Running) return inputs;
  if (series.derives()) {
    for (const std::string& column : source_columns(card.data, card.feature_names))
      inputs.ranges.push_back(range_of_derived(card, column));
    return inputs;
  }
  for (std::size_t column = 0; column < card.columns_count(); ++column)
    inputs.ranges.push_back(range_of_input(card, column * std::max<std::size_t>(1, series.rows)));
  for (const std::size_t column : logarithm_places(card.data.table, card.feature_names)) {
    TrainedRange& range = inputs.ranges[column];
    range = {signed_exp(range.low), signed_exp(range.high)};
  }
  return inputs;
}

}  // namespace signet
