#include "core/model/layers/layer.hpp"

#include <string>

namespace signet {

static_assert(
    [] {
      std::size_t index = 0;
      for (const LayerRow& row : kLayerTable)
        if (static_cast<std::size_t>(row.kind) != index++) return false;
      return true;
    }(),
    "kLayerTable has the order of LayerKind");

bool has_parameters(LayerKind kind) {
  return layer_type(kind).has_parameters;
}

bool is_convolution(LayerKind kind) {
  return has_parameters(kind) && layer_type(kind).window_dimensions > 0;
}

bool is_one_dimensional(LayerKind kind) {
  return layer_type(kind).window_dimensions == 1;
}

std::string layer_place(const LayerSpec& spec, std::size_t index) {
  std::string place;
  if (spec.line > 0) place = "job line " + std::to_string(spec.line) + ": ";
  place += "layer " + std::to_string(index) + " (";
  place += layer_kind_name(spec.kind);
  return place + ")";
}

MadeLayer make_layer(const LayerSpec& spec, const Shape& input, std::size_t index) {
  auto layer = layer_type(spec.kind).make(spec, input, index);
  if (!layer) {
    return Error{layer.error().kind, layer_place(spec, index) + ": " + layer.error().message};
  }
  return layer;
}

}  // namespace signet
