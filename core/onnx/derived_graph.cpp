#include "core/onnx/derived_graph.hpp"

#include <algorithm>
#include <cmath>

#include "core/base/check.hpp"
#include "core/data/derived/changes.hpp"
#include "core/data/derived/derived_names.hpp"
#include "core/data/derived/logarithms.hpp"
#include "core/onnx/anomaly_graph.hpp"
#include "core/onnx/picker.hpp"
#include "core/onnx/statistics_graph.hpp"

namespace signet::onnx_detail {
namespace derived_graph_detail {

void mark_missing(GraphWriter& graph, const DataSpec& data,
                  const std::vector<std::string>& columns) {
  const std::vector<std::string> computed = derived_features(data);
  const std::string input = graph.current();
  std::size_t count = 0;
  for (const float code : missing_numbers(data)) {
    std::vector<float> codes;
    codes.reserve(columns.size());
    for (const std::string& column : columns)
      codes.push_back(std::ranges::count(computed, column) > 0 ? NAN : code);
    const std::string before = graph.current(), number = std::to_string(count++);
    graph.add_node("Equal", {input, graph.constant("code" + number, {codes.size(), 1, 1}, codes)});
    graph.add_node("Where", {graph.current(), graph.scalar("nan" + number, NAN), before});
  }
}

/// The mean of those values of `parts` that are not NaN.
std::string mean_of(GraphWriter& graph, const std::vector<std::string>& parts, bool missing) {
  const auto add = [&](std::string& total, const std::string& more) {
    total = total.empty() ? more : graph.add_node("Add", {total, more});
  };
  std::string sum, count;
  if (!missing) {
    for (const std::string& part : parts) add(sum, part);
    return graph.add_node("Mul",
                          {sum, graph.scalar("day_share", 1 / static_cast<float>(parts.size()))});
  }
  const std::string zero = graph.scalar("day_zero", 0), one = graph.scalar("day_one", 1);
  for (const std::string& part : parts) {
    const std::string exists = graph.add_node("Equal", {part, part});  // false only for NaN
    add(sum, graph.add_node("Where", {exists, part, zero}));
    add(count, graph.add_node("Where", {exists, one, zero}));
  }
  return graph.add_node("Div", {sum, count});
}

/// The rows are regular, so that an earlier day or a step is a fixed number of rows away.
DerivedGraph add_changes(GraphWriter& graph, const DataSpec& data,
                         const std::vector<std::string>& columns, bool missing) {
  const std::vector<ChangeInput> inputs = change_inputs(data, columns);
  const auto in_rows = [interval_ms = data.series.row_interval_ms](std::int64_t ms) {
    return ms == 0 ? 0 : static_cast<std::size_t>((ms + interval_ms / 2) / interval_ms);
  };
  const auto rows_back = [&](const ChangeInput& input, std::int64_t day) {
    return input.rows_back + in_rows(input.ms_back + day * kMsPerDay);
  };
  std::size_t past = 0, future = 0;
  for (const ChangeInput& input : inputs) {
    past = std::max(past, rows_back(input, input.days - 1));
    future = std::max(future, in_rows(input.ms_ahead));
  }
  const std::size_t rows = past + 1 + future;
  std::vector<std::size_t> last, others, subtracted;
  std::vector<std::vector<std::size_t>> days(kEarlierDays);
  for (const ChangeInput& input : inputs) {
    const std::size_t now = input.column * rows + past;
    (input.is_last() ? last : subtracted).push_back(now);
    for (std::int64_t day = 0; !input.is_last() && day < input.days; ++day)
      (input.days == 1 ? others : days[static_cast<std::size_t>(day)])
          .push_back(now + in_rows(input.ms_ahead) - rows_back(input, day));
  }
  std::vector<std::size_t> of_outputs(data.series.steps_count() * data.target_columns.size());
  for (std::size_t i = 0; i < of_outputs.size(); ++i)
    of_outputs[i] = last[i % data.target_columns.size()];
  graph.add("Flatten", {}, {{"axis", {1}, false}});
  Picker picker(graph);
  const std::string targets = picker.pick(of_outputs), values = picker.pick(last);
  if (others.empty()) return {{columns.size(), 1, rows}, targets};
  std::string compared = picker.pick(others);
  if (!days.front().empty()) {
    std::vector<std::string> parts;
    parts.reserve(days.size());
    for (const std::vector<std::size_t>& places : days) parts.push_back(picker.pick(places));
    compared = graph.add_node("Concat", {compared, mean_of(graph, parts, missing)},
                              {{"axis", {1}, false}});
  }
  graph.add_node("Sub", {compared, picker.pick(subtracted)});
  graph.add_node("Concat", {values, graph.current()}, {{"axis", {1}, false}});
  return {{columns.size(), 1, rows}, targets};
}

/// The largest size that an input had in the training; a small one if that is not known.
float usual_size(const TrainedRange& range) {
  constexpr float kOfUnknown = 10;
  const float size = std::max(std::abs(range.low), std::abs(range.high));
  return std::isfinite(size) ? size : kOfUnknown;
}

/// Clips from below if `side` is -1, and from above if it is 1.
///
/// Infinite or huge limits would ruin a static quantisation. An input that is never clipped gets a
/// limit that moves with it instead: its own size plus usual_size(). Limits are computed values in
/// any case, because OpenCV compares no others.
void add_limit(GraphWriter& graph, const std::vector<TrainedRange>& ranges,
               const std::vector<std::size_t>& shape, float side) {
  std::vector<float> slopes, negated;
  for (const TrainedRange& range : ranges) {
    const float limit = side < 0 ? range.clip_low : range.clip_high;
    const bool bypasses = std::isinf(limit);
    slopes.push_back(bypasses ? side : 0);
    negated.push_back(bypasses ? -side * usual_size(range) : -limit);
  }
  if (std::ranges::count(slopes, 0.0F) == 0) return;
  // ONNX Runtime rounds the operands of Mul and Add, so neither the values nor the limits are such.
  const std::string values = graph.current();
  graph.add("Abs");
  graph.add("Mul", {graph.constant(values + "_slopes", shape, slopes)});
  graph.add("Sub", {graph.constant(values + "_limits", shape, negated)});
  graph.add(side < 0 ? "Max" : "Min", {values});
}

}  // namespace derived_graph_detail

void add_logarithms(GraphWriter& graph, const TableSpec& table,
                    const std::vector<std::string>& columns,
                    const std::vector<std::size_t>& shape) {
  if (table.logarithms.empty()) return;
  const std::string input = graph.current();
  const auto places = logarithm_places(table, columns);
  const auto multiply = [&](const std::string& name, float of_logarithms, float of_others) {
    std::vector<float> factors(columns.size(), of_others);
    for (const std::size_t place : places) factors[place] = of_logarithms;
    const std::size_t rows = shape.size() == 1 ? 1 : shape.back();
    graph.add_node("Mul", {input, graph.constant(name, shape, for_windows(factors, rows))});
  };
  // Not all readers have Sign, so each half has its own Log.
  const auto half = [&](const std::string& name, float sign) {
    multiply(name, sign, 0);
    graph.add("Relu");
    graph.add("Add", {graph.scalar(name + "_offset", 1)});
    graph.add("Log");
    return graph.current();
  };
  const std::string above = half("log_above", 1), below = half("log_below", -1);
  multiply("log_others", 0, 1);
  graph.add("Add", {above});
  graph.add("Sub", {below});
}

void add_clipping(GraphWriter& graph, const std::vector<TrainedRange>& ranges,
                  const std::vector<std::size_t>& shape) {
  derived_graph_detail::add_limit(graph, ranges, shape, -1);
  derived_graph_detail::add_limit(graph, ranges, shape, 1);
}

DerivedGraph add_derived_inputs(GraphWriter& graph, const ModelCard& card, bool missing) {
  using namespace derived_graph_detail;
  const std::vector<std::string> columns = source_columns(card.data, card.feature_names);
  if (missing) mark_missing(graph, card.data, columns);
  if (card.data.series.derive == Derive::Changes)
    return add_changes(graph, card.data, columns, missing);
  if (card.has_running_inputs()) {
    add_logarithms(graph, card.data.table, columns, {columns.size(), 1, card.data.series.rows});
    return add_running(graph, card, columns, missing);
  }
  if (card.data.series.derive == Derive::Statistics) {
    add_clipping(graph, trained_inputs(card).value_or(TrainedInputs()).ranges,
                 {columns.size(), 1, 1});
    add_statistics(graph, StatisticsPlan(card.data, columns), missing);
    return {{columns.size(), 1, card.data.series.rows}};
  }
  SIGNET_CHECK(false, "a kind of derived inputs without a graph");
}

}  // namespace signet::onnx_detail
