#include "core/model/layers/layer.hpp"
#include "core/model/matrix.hpp"

namespace signet {
namespace {

// Each function has y = value(x) and dx = gradient(y, dy), for Eigen arrays.

/// The derivative at 0 is 0. These comparisons preserve NaN and, unlike select(), need no branches.
struct ReluFunction {
  static constexpr std::string_view kOnnx = "Relu";
  static auto value(const auto& x) {
    return x.unaryExpr([](float input) { return input < 0 ? 0.0F : input; });
  }
  static auto gradient(const auto& y, const auto& dy) {
    return y.binaryExpr(dy, [](float output, float slope) { return output <= 0 ? 0.0F : slope; });
  }
};

struct TanhFunction {
  static constexpr std::string_view kOnnx = "Tanh";
  static auto value(const auto& x) { return x.tanh(); }
  static auto gradient(const auto& y, const auto& dy) { return dy * (1.0F - y.square()); }
};

/// Eigen's logistic() has fewer correct digits for negative x.
struct SigmoidFunction {
  static constexpr std::string_view kOnnx = "Sigmoid";
  static auto value(const auto& x) { return 1.0F / (1.0F + (-x).exp()); }
  static auto gradient(const auto& y, const auto& dy) { return dy * y * (1.0F - y); }
};

/// An elementwise function whose derivative can be computed from its value, so that the input is
/// not needed for the backward pass.
template <typename Function>
class Activation final : public Layer {
 public:
  explicit Activation(const Shape& shape) : Layer(shape) {}

  bool is_elementwise() const override { return true; }
  bool needs_output() const override { return true; }

  void forward(const Pass&, std::span<const float>, std::span<const float> input,
               std::span<float> output) override {
    apply_in_blocks(input, output, [](const auto& x) { return Function::value(x); });
  }

  void backward(const Pass&, const BackwardPass& flow) override {
    if (flow.input_gradient.empty()) return;
    as_array(flow.input_gradient) =
        Function::gradient(as_array(flow.output), as_array(flow.output_gradient));
  }
};

template <typename Function>
MadeLayer make_activation(const LayerSpec&, const Shape& input, std::size_t) {
  return std::unique_ptr<Layer>(std::make_unique<Activation<Function>>(input));
}

template <typename Function>
constexpr LayerType activation_type(const char* meaning) {
  return {
      .meaning = meaning,
      .is_activation = true,
      .make = make_activation<Function>,
      .onnx = [](const LayerSpec&) { return OnnxOperator{Function::kOnnx}; },
  };
}

}  // namespace

constinit const LayerType kReluLayer = activation_type<ReluFunction>("max(x, 0)");
constinit const LayerType kTanhLayer = activation_type<TanhFunction>("hyperbolic tangent");
constinit const LayerType kSigmoidLayer = activation_type<SigmoidFunction>("1 / (1 + exp(-x))");

}  // namespace signet
