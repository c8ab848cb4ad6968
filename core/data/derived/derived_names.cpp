#include "core/data/derived/derived_names.hpp"

#include "core/data/anomaly/running.hpp"
#include "core/data/derived/changes.hpp"
#include "core/data/derived/statistics.hpp"

namespace signet {

std::string derived_name(const std::string& column, std::string_view what) {
  return column + ":" + std::string(what);
}

std::vector<std::string> input_names(const DataSpec& spec,
                                     const std::vector<std::string>& columns) {
  if (!spec.series.derives() || columns.empty()) return columns;
  if (spec.series.derive == Derive::Statistics) return statistics_names(spec, columns);
  std::vector<std::string> names;
  if (spec.series.derive == Derive::Changes)
    for (const ChangeInput& input : change_inputs(spec, columns))
      names.push_back(derived_name(columns[input.column], input.what));
  if (spec.series.derive == Derive::Running)
    for (const RunningInput& input : running_inputs(spec, columns))
      names.push_back(derived_name(columns[input.column], input.what()));
  return names;
}

std::vector<std::string> source_columns(const DataSpec& spec,
                                        const std::vector<std::string>& inputs) {
  if (!spec.series.derives() || inputs.empty()) return inputs;
  std::vector<std::string> columns;
  const std::size_t colon = inputs[0].rfind(':');
  if (colon == std::string::npos) return columns;
  const std::string ending = inputs[0].substr(colon);
  for (const std::string& name : inputs) {
    if (!name.ends_with(ending)) break;
    columns.push_back(name.substr(0, name.size() - ending.size()));
  }
  return columns;
}

}  // namespace signet
