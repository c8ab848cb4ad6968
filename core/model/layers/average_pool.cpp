#include "core/model/layers/layer.hpp"
#include "core/model/layers/window.hpp"
#include "core/model/matrix.hpp"

namespace signet {
namespace {

/// Mean of each window.
/// Shapes: input [channels, height, width], output [channels, out_height, out_width].
class AveragePool final : public Layer {
 public:
  explicit AveragePool(const Window& window)
      : Layer({window.channels, window.out_height, window.out_width}), window_(window) {}

  bool needs_input() const override { return false; }

  void forward(const Pass& pass, std::span<const float>, std::span<const float> input,
               std::span<float> output) override {
    const auto X = rows_of(pass, input);
    auto y = as_array(output);
    for_each_window(pass,
                    [&](Index i, auto rows, auto columns) { y[i] = sum_of(X(rows, columns)); });
    y *= share();
  }

  void backward(const Pass& pass, const BackwardPass& flow) override {
    if (flow.input_gradient.empty()) return;
    const auto dy = as_array(flow.output_gradient) * share();
    auto dx = rows_of(pass, flow.input_gradient);
    dx.setZero();
    for_each_window(pass,
                    [&](Index i, auto rows, auto columns) { dx(rows, columns).array() += dy[i]; });
  }

 private:
  float share() const {
    return 1.0F / static_cast<float>(window_.kernel.height * window_.kernel.width);
  }

  /// The rows of all channels of all samples, one below the other.
  template <typename Value>
  ViewOf<Matrix, Value> rows_of(const Pass& pass, std::span<Value> input) const {
    return as_matrix(input, pass.samples * window_.channels * window_.height, window_.width);
  }

  /// Calls work(index of an output, rows of its window, columns of its window).
  template <typename Work>
  void for_each_window(const Pass& pass, Work work) const {
    const auto visit = [&](auto height, auto width) {
      Index i = 0;
      for (std::size_t plane = 0; plane < pass.samples * window_.channels; ++plane)
        for (std::size_t y = 0; y < window_.out_height; ++y)
          for (std::size_t x = 0; x < window_.out_width; ++x)
            work(i++,
                 Eigen::seqN(to_index(plane * window_.height + y * window_.stride.height), height),
                 Eigen::seqN(to_index(x * window_.stride.width), width));
    };
    // Small windows are several times as fast with sizes known at compile time.
    const HeightWidth kernel = window_.kernel;
    if (kernel == HeightWidth{2, 2}) return visit(Eigen::fix<2>, Eigen::fix<2>);
    if (kernel == HeightWidth{1, 2}) return visit(Eigen::fix<1>, Eigen::fix<2>);
    visit(to_index(kernel.height), to_index(kernel.width));
  }

  Window window_;
};

MadeLayer make_average_pool(const LayerSpec& spec, const Shape& input, std::size_t) {
  const auto window = make_pool_window(spec, input);
  if (!window) return window.error();
  return std::unique_ptr<Layer>(std::make_unique<AveragePool>(*window));
}

OnnxOperator average_pool_onnx(const LayerSpec& spec) {
  return {"AveragePool", onnx_window(spec)};
}

}  // namespace

constinit const LayerType kAveragePool1dLayer = {
    .meaning = "mean of each window",
    .sizes = kPool1dKeys,
    .window_dimensions = 1,
    .make = make_average_pool,
    .onnx = average_pool_onnx,
};
constinit const LayerType kAveragePoolLayer = {
    .meaning = "mean of each window",
    .sizes = kPool2dKeys,
    .window_dimensions = 2,
    .make = make_average_pool,
    .onnx = average_pool_onnx,
};

}  // namespace signet
