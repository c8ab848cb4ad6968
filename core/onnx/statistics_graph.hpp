#pragma once

#include "core/data/derived/statistics.hpp"
#include "core/onnx/graph_writer.hpp"

namespace signet::onnx_detail {

/// Turns the current value, [samples, columns, 1, rows], into the inputs of `plan`. With `missing`,
/// it may have NaN values.
void add_statistics(GraphWriter& graph, const StatisticsPlan& plan, bool missing);

}  // namespace signet::onnx_detail
