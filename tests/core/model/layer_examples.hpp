#pragma once

#include <string>
#include <vector>

#include "core/model/layers/layer.hpp"
#include "tests/core/model/model_samples.hpp"

namespace signet::test {

/// A layer with a value for each of its keys; neighbouring keys, and height and width, differ.
inline LayerSpec example_layer(const LayerRow& row) {
  LayerSpec layer = plain(row.kind);
  std::size_t size = row.type->sizes.size() + 1;
  for (const SizeKey& key : row.type->sizes) {
    layer.*key.field = size--;
    if (key.height != nullptr) layer.*key.height = size;
  }
  for (const FractionKey& key : row.type->fractions) layer.*key.field = 0.25;
  return layer;
}

struct LayerExample {
  std::string name;
  ModelSpec spec;
};

/// A model for each layer of the table that Signet computes. A layer with parameters comes first,
/// so that the gradient of the example's input matters.
inline std::vector<LayerExample> layer_examples() {
  std::vector<LayerExample> examples;
  for (const LayerRow& row : kLayerTable) {
    if (row.kind == LayerKind::External) continue;
    const LayerSpec layer = example_layer(row);
    const Shape input{2, is_one_dimensional(row.kind) ? 1U : 5U, 9};
    std::vector<LayerSpec> layers{conv(2, 1, 1)};
    if (!make_layer(layer, input, 1)) layers.push_back(flatten());
    layers.insert(layers.end(), {layer, flatten(), dense(3)});
    examples.push_back({"layer-" + std::string(row.name), model(input, layers, 3)});
  }
  return examples;
}

}  // namespace signet::test
