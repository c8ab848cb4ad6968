#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "core/model/file/model_card.hpp"
#include "core/onnx/graph_writer.hpp"
#include "core/predict/trained_inputs.hpp"

namespace signet::onnx_detail {

struct DerivedGraph {
  std::vector<std::size_t> sample;  ///< shape of the graph's input: {columns, 1, rows}
  std::string last_values = {};     ///< of a forecast's targets, [samples, outputs]; "": none
};

/// Adds the computation of the inputs of data.derive from raw rows. They become the current value,
/// [samples, inputs]. With `missing`, the codes of data.missing become NaN before.
DerivedGraph add_derived_inputs(GraphWriter& graph, const ModelCard& card, bool missing);

/// Replaces those `columns` of the current value that are logarithms by their signed_log(). Its
/// `shape` is {columns} or {columns, 1, rows}. NaN stays NaN.
void add_logarithms(GraphWriter& graph, const TableSpec& table,
                    const std::vector<std::string>& columns, const std::vector<std::size_t>& shape);

/// Clips the current value, of which `shape` has one entry for each range. NaN stays NaN.
void add_clipping(GraphWriter& graph, const std::vector<TrainedRange>& ranges,
                  const std::vector<std::size_t>& shape);

}  // namespace signet::onnx_detail
