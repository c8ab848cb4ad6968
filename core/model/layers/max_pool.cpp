#include <algorithm>

#include "core/model/layers/layer.hpp"
#include "core/model/layers/window.hpp"
#include "core/model/matrix.hpp"

namespace signet {
namespace {

/// Largest value of each window. The first one of equal values gets the gradient, and NaN counts as
/// largest.
/// Shapes: input [channels, height, width], output [channels, out_height, out_width].
class MaxPool final : public Layer {
 public:
  explicit MaxPool(const Window& window)
      : Layer({window.channels, window.out_height, window.out_width}), window_(window) {}

  bool needs_input() const override { return false; }

  void forward(const Pass& pass, std::span<const float>, std::span<const float> input,
               std::span<float> output) override {
    if (places_.size() < output.size()) places_.resize(output.size());
    const std::size_t planes = pass.samples * window_.channels;
    for (std::size_t plane = 0; plane < planes; ++plane) {
      const float* from = input.data() + plane * plane_size();
      float* to = output.data() + plane * window_.positions();
      std::uint32_t* places = places_.data() + plane * window_.positions();
      // Sizes known at compile time make the most common pools three times as fast.
      if (window_.kernel == HeightWidth{2, 2} && window_.stride == HeightWidth{2, 2}) {
        pool_plane<2, 2>(from, to, places);
      } else if (window_.kernel == HeightWidth{1, 2} && window_.stride == HeightWidth{1, 2}) {
        pool_plane<1, 2>(from, to, places);
      } else {
        pool_plane<0, 0>(from, to, places);
      }
    }
  }

  void backward(const Pass& pass, const BackwardPass& flow) override {
    if (flow.input_gradient.empty()) return;
    as_array(flow.input_gradient).setZero();
    const std::size_t planes = pass.samples * window_.channels;
    for (std::size_t plane = 0; plane < planes; ++plane) {
      float* to = flow.input_gradient.data() + plane * plane_size();
      const float* from = flow.output_gradient.data() + plane * window_.positions();
      const std::uint32_t* places = places_.data() + plane * window_.positions();
      for (std::size_t i = 0; i < window_.positions(); ++i) to[places[i]] += from[i];
    }
  }

 private:
  std::size_t plane_size() const { return window_.height * window_.width; }

  /// One channel of a sample. Height and Width are those of kernel and stride; 0: as in window_.
  template <std::size_t Height, std::size_t Width>
  void pool_plane(const float* __restrict from, float* __restrict to,
                  std::uint32_t* __restrict places) const {
    const HeightWidth kernel = Height == 0 ? window_.kernel : HeightWidth{Height, Width};
    const HeightWidth stride = Height == 0 ? window_.stride : HeightWidth{Height, Width};
    const std::size_t width = window_.width, out_width = window_.out_width;
    for (std::size_t y = 0; y < window_.out_height; ++y) {
      for (std::size_t x = 0; x < out_width; ++x) {
        const std::size_t corner = y * stride.height * width + x * stride.width;
        float best = from[corner];
        auto best_place = static_cast<std::uint32_t>(corner);
        for (std::size_t ky = 0; ky < kernel.height; ++ky) {
          for (std::size_t kx = 0; kx < kernel.width; ++kx) {
            const auto place = static_cast<std::uint32_t>(corner + ky * width + kx);
            const float value = from[corner + ky * width + kx];
            if constexpr (Height == 2) {
              const bool better = (value > best) | (value != value);
              best = better ? value : best;
              best_place = better ? place : best_place;
            } else if (value != value) [[unlikely]] {
              best = value;
              best_place = place;
            } else {
              // In these loops, gcc would turn a choice into an unpredictable branch.
              best_place += (place - best_place) * static_cast<std::uint32_t>(value > best);
              best = std::max(best, value);
            }
          }
        }
        to[y * out_width + x] = best;
        places[y * out_width + x] = best_place;
      }
    }
  }

  Window window_;
  std::vector<std::uint32_t> places_;  ///< indices of the largest values within their planes
};

MadeLayer make_max_pool(const LayerSpec& spec, const Shape& input, std::size_t) {
  const auto window = make_pool_window(spec, input);
  if (!window) return window.error();
  return std::unique_ptr<Layer>(std::make_unique<MaxPool>(*window));
}

OnnxOperator max_pool_onnx(const LayerSpec& spec) {
  return {"MaxPool", onnx_window(spec)};
}

}  // namespace

constinit const LayerType kMaxPool1dLayer = {
    .meaning = "largest value of each window",
    .sizes = kPool1dKeys,
    .window_dimensions = 1,
    .make = make_max_pool,
    .onnx = max_pool_onnx,
};
constinit const LayerType kMaxPoolLayer = {
    .meaning = "largest value of each window",
    .sizes = kPool2dKeys,
    .window_dimensions = 2,
    .make = make_max_pool,
    .onnx = max_pool_onnx,
};

}  // namespace signet
