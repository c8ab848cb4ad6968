#include "core/model/layers/layer.hpp"
#include "core/model/matrix.hpp"

namespace signet {
namespace {

class Flatten final : public Layer {
 public:
  explicit Flatten(const Shape& input) : Layer({elements_of(input)}) {}

  bool only_reshapes() const override { return true; }

  void forward(const Pass&, std::span<const float>, std::span<const float> input,
               std::span<float> output) override {
    as_array(output) = as_array(input);
  }
  void backward(const Pass&, const BackwardPass& flow) override {
    if (!flow.input_gradient.empty())
      as_array(flow.input_gradient) = as_array(flow.output_gradient);
  }
};

MadeLayer make_flatten(const LayerSpec&, const Shape& input, std::size_t) {
  return std::unique_ptr<Layer>(std::make_unique<Flatten>(input));
}

}  // namespace

constinit const LayerType kFlattenLayer = {
    .meaning = "{channels, height, width} becomes {features}",
    .make = make_flatten,
    .onnx = [](const LayerSpec&) { return OnnxOperator{"Flatten", {{"axis", {1}, false}}}; },
};

}  // namespace signet
