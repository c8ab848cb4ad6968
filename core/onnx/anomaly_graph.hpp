#pragma once

#include <string>
#include <vector>

#include "core/onnx/derived_graph.hpp"

namespace signet::onnx_detail {

/// The part of add_derived_inputs() for data.derive = "running".
DerivedGraph add_running(GraphWriter& graph, const ModelCard& card,
                         const std::vector<std::string>& columns, bool missing);

/// Adds Baseline::score() as "score". `inputs` and `outputs` are those of the network.
void add_baseline_score(GraphWriter& graph, const Baseline& baseline, const std::string& inputs,
                        const std::string& outputs);

}  // namespace signet::onnx_detail
