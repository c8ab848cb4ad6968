#include "core/onnx/derived_graph.hpp"

#include <algorithm>
#include <cmath>
#include <span>

#include "core/base/check.hpp"
#include "core/data/changes.hpp"
#include "core/data/derived_names.hpp"
#include "core/onnx/anomaly_graph.hpp"
#include "core/onnx/picker.hpp"
#include "core/onnx/statistics_graph.hpp"

namespace signet::onnx_detail {
namespace derived_graph_detail {

void mark_missing(GraphWriter& graph, const DataSpec& data,
                  const std::vector<std::string>& columns) {
  const std::vector<std::string> computed = derived_features(data);
  const std::string input = graph.current();
  const float nan = NAN;
  std::size_t count = 0;
  for (const float code : missing_numbers(data)) {
    std::vector<float> codes;
    codes.reserve(columns.size());
    for (const std::string& column : columns)
      codes.push_back(std::ranges::count(computed, column) > 0 ? nan : code);
    const std::string before = graph.current(), number = std::to_string(count++);
    graph.add_node("Equal", {input, graph.constant("code" + number, {codes.size(), 1, 1}, codes)});
    graph.add_node("Where",
                   {graph.current(), graph.constant("nan" + number, {1}, {&nan, 1}), before});
  }
}

/// The rows are regular, so that an earlier day is a fixed number of rows back.
DerivedGraph add_changes(GraphWriter& graph, const DataSpec& data,
                         const std::vector<std::string>& columns) {
  const std::vector<ChangeInput> inputs = change_inputs(data, columns);
  const auto rows_back = [interval_ms = data.series.row_interval_ms](const ChangeInput& input) {
    if (input.ms_back == 0) return input.rows_back;
    return static_cast<std::size_t>((input.ms_back + interval_ms / 2) / interval_ms);
  };
  const std::size_t rows = rows_back(std::ranges::max(inputs, {}, rows_back)) + 1;
  std::vector<std::size_t> last, earlier, subtracted;
  for (const ChangeInput& input : inputs) {
    const std::size_t end = (input.column + 1) * rows - 1;
    (input.is_last() ? last : subtracted).push_back(end);
    if (!input.is_last()) earlier.push_back(end - rows_back(input));
  }
  graph.add("Flatten", {}, {{"axis", {1}, false}});
  Picker picker(graph);
  const std::string targets = picker.pick(std::span(last).first(data.target_columns.size()));
  const std::string values = picker.pick(last);
  if (!earlier.empty()) {
    graph.add_node("Sub", {picker.pick(earlier), picker.pick(subtracted)});
    graph.add_node("Concat", {values, graph.current()}, {{"axis", {1}, false}});
  }
  return {{columns.size(), 1, rows}, targets};
}

}  // namespace derived_graph_detail

DerivedGraph add_derived_inputs(GraphWriter& graph, const ModelCard& card, bool missing) {
  using namespace derived_graph_detail;
  const std::vector<std::string> columns = source_columns(card.data, card.feature_names);
  if (missing) mark_missing(graph, card.data, columns);
  if (card.data.series.derive == Derive::Changes) return add_changes(graph, card.data, columns);
  if (card.has_running_inputs()) return add_running(graph, card, columns, missing);
  if (card.data.series.derive == Derive::Statistics) {
    add_statistics(graph, StatisticsPlan(card.data, columns), missing);
    return {{columns.size(), 1, card.data.series.rows}};
  }
  SIGNET_CHECK(false, "a kind of derived inputs without a graph");
}

}  // namespace signet::onnx_detail
