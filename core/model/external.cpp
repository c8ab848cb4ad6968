#include "core/base/check.hpp"
#include "core/model/layers/layer.hpp"

namespace signet {
namespace {

/// Parameters without arithmetic: gradients come from another program.
class External final : public Layer {
 public:
  External(const Shape& shape, std::size_t parameters) : Layer(shape), parameters_(parameters) {}

  std::vector<LayerBlock> blocks() const override { return {{"parameters", {parameters_}, 0}}; }
  void forward(const Pass&, std::span<const float>, std::span<const float>,
               std::span<float>) override {
    SIGNET_CHECK(false, "another program computes this model");
  }
  void backward(const Pass&, const BackwardPass&) override {
    SIGNET_CHECK(false, "another program computes this model");
  }

 private:
  std::size_t parameters_;
};

MadeLayer make_external(const LayerSpec& spec, const Shape& input, std::size_t index) {
  if (index > 0) return Error{ErrorKind::Mismatch, "must be the only layer"};
  return std::unique_ptr<Layer>(std::make_unique<External>(input, spec.units));
}

OnnxOperator external_onnx(const LayerSpec&) {
  SIGNET_CHECK(false, "the structure of this model is unknown");
}

constexpr SizeKey kExternalKeys[] = {
    {"parameters", "size", &LayerSpec::units, 1, kElementsMax, "parameters"}};

}  // namespace

constinit const LayerType kExternalLayer = {
    .meaning =
        "a model that your own program trains ([trainer.md](trainer.md)); must be the only layer",
    .sizes = kExternalKeys,
    .has_parameters = true,
    .make = make_external,
    .onnx = external_onnx,
};

}  // namespace signet
