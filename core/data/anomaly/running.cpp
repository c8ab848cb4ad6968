#include "core/data/anomaly/running.hpp"

#include <algorithm>

namespace signet {

std::vector<RunningInput> running_inputs(const DataSpec& spec,
                                         const std::vector<std::string>& columns) {
  using enum RunningInput::Kind;
  const std::vector<std::string> computed = derived_features(spec);
  std::vector<RunningInput> inputs;
  for (const RunningInput::Kind kind : {Last, Mean, Step})
    for (std::size_t column = 0; column < columns.size(); ++column)
      if (kind == Last || std::ranges::count(computed, columns[column]) == 0)
        inputs.push_back({column, kind});
  return inputs;
}

double running_span(const SeriesSpec& series) {
  return static_cast<double>(std::max(series.rows, kRunningRowsMin)) / 4;
}

std::vector<double> running_weights(const SeriesSpec& series) {
  const double decay = 1 - 2 / (running_span(series) + 1);
  std::vector<double> weights(series.rows, 1);
  for (std::size_t back = 1; back < weights.size(); ++back)
    weights[back] = weights[back - 1] * decay;
  return weights;
}

}  // namespace signet
