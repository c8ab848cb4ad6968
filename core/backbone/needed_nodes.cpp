#include "core/backbone/needed_nodes.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace signet {
namespace {

struct Ancestry {
  std::vector<const onnx_file::Node*> nodes;  // the last one first
  std::set<std::string_view> values;
};

/// Follows `value` backwards, but not into the inputs of nodes for which `stops` is true.
template <typename Stops>
Ancestry ancestry_of(const onnx_file::Model& model, std::string_view value, const Stops& stops) {
  Ancestry found{{}, {value}};
  for (std::size_t i = model.nodes.size(); i-- > 0;) {
    const onnx_file::Node* node = &model.nodes[i];
    const auto is_needed = [&](auto name) { return !name.empty() && found.values.contains(name); };
    if (std::ranges::none_of(node->outputs, is_needed)) continue;
    found.nodes.push_back(node);
    if (!stops(*node)) found.values.insert(node->inputs.begin(), node->inputs.end());
  }
  return found;
}

/// True if the graph's output depends on `input` only through `node`.
bool separates(const onnx_file::Model& model, const onnx_file::Node* node, std::string_view input) {
  // A classifier may ask the input for the number of pictures.
  const auto stops = [&](const onnx_file::Node& each) {
    return &each == node || each.op == "Shape";
  };
  return !ancestry_of(model, model.outputs[0].name, stops).values.contains(input);
}

/// The AveragePool that follows all convolutions and is flattened; else null.
const onnx_file::Node* flattened_pool(const Ancestry& all) {
  bool flattens = false;
  for (const onnx_file::Node* node : all.nodes) {
    if (node->op == "Conv") break;
    if (node->op == "AveragePool") return flattens && !node->inputs.empty() ? node : nullptr;
    flattens = flattens || node->op == "Flatten" || node->op == "Reshape" || node->op == "Squeeze";
  }
  return nullptr;
}

}  // namespace

const onnx_file::Port* only_input(const onnx_file::Model& model) {
  const auto is_free = [&](const auto& port) { return !model.tensors.contains(port.name); };
  if (std::ranges::count_if(model.inputs, is_free) != 1) return nullptr;
  return &*std::ranges::find_if(model.inputs, is_free);
}

NeededNodes needed_nodes(const onnx_file::Model& model, std::string_view input) {
  using onnx_file::Node;
  const auto never = [](const Node& /*node*/) { return false; };
  std::string_view result = model.outputs[0].name;
  Ancestry all = ancestry_of(model, result, never);
  const auto mean = std::ranges::find_if(all.nodes, [](const Node* node) {
    return node->op == "GlobalAveragePool" || node->op == "ReduceMean";
  });
  if (mean != all.nodes.end() && separates(model, *mean, input)) {
    result = (*mean)->outputs[0];
  } else if (const Node* pool = flattened_pool(all);
             pool != nullptr && separates(model, pool, input)) {
    result = pool->inputs[0];
  }
  all = ancestry_of(model, result, never);
  std::ranges::reverse(all.nodes);
  return {std::move(all.nodes), result};
}

}  // namespace signet
