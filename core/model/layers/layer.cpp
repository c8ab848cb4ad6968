#include "core/model/layers/layer.hpp"

#include <string>

#include "core/base/error.hpp"
#include "core/model/matrix.hpp"

namespace signet {

static_assert(
    [] {
      std::size_t index = 0;
      for (const LayerRow& row : kLayerTable)
        if (static_cast<std::size_t>(row.kind) != index++) return false;
      return true;
    }(),
    "kLayerTable has the order of LayerKind");

// Computes each gradient. Its rounding errors differ from those of a later sum over the samples,
// and the result includes a bound for them.
void Layer::add_squared_norms(const Pass& pass, const BackwardPass& flow,
                              std::span<double> squares) {
  constexpr double kRoundingSquared = 1e-10;
  const auto square_of = [](std::span<const float> values) {
    return as_array(values).cast<double>().square().sum();
  };
  const std::size_t inputs = flow.input.size() / pass.samples, outputs = elements_of(output_);
  for (std::size_t sample = 0; sample < pass.samples; ++sample) {
    BackwardPass one = flow;
    one.input = flow.input.subspan(sample * inputs, inputs);
    one.output_gradient = flow.output_gradient.subspan(sample * outputs, outputs);
    backward({1, 0, true, pass.noise_seed}, one);
    squares[sample] += square_of(one.parameters_gradient) +
                       kRoundingSquared * square_of(one.input) * square_of(one.output_gradient);
  }
}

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
    return with_prefix(layer_place(spec, index) + ": ", layer.error());
  }
  return layer;
}

}  // namespace signet
