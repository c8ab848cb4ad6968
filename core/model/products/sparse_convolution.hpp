#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "core/model/layers/window.hpp"
#include "core/model/products/kernel.hpp"

namespace signet {

/// Backward pass of a convolution for output gradients that are mostly 0, as they are before a
/// max-pool or a ReLU. The time depends on the number of other values.
///
/// Images and weights are stored with the channels last, so that each row of a patch is contiguous.
/// A value g at (o, y, x) then adds g times the rows of the patch to dW[o], and g times those of
/// W[o] to dX.
///
/// Memory: the weights and one image.
class SparseConvolution {
 public:
  SparseConvolution(const Window& window, std::size_t channels_out);

  /// Whether it is faster than matrix products, if `nonzero` of `values` are not 0.
  bool is_faster(std::size_t values, std::size_t nonzero) const;

  /// Begins a batch. `weight` is that of the layer, or empty if the gradient of the input is not
  /// needed. `weight_gradient` is memory of the same size for the batch's sums, initially 0, or
  /// empty.
  void begin(std::span<const float> weight, std::span<float> weight_gradient);
  /// Adds the gradient of the weights by one sample; `image` is padded.
  void add_weight_gradient(const float* image, const float* y_gradient);
  /// Writes the gradient of the sample's padded image.
  void write_image_gradient(const float* y_gradient, float* image_gradient);
  /// Adds the batch's gradient to that of the weights.
  void end(std::span<float> weight_gradient) const;

 private:
  std::size_t run() const { return window_.kernel.width * window_.channels; }
  std::size_t row() const { return window_.width * window_.channels; }
  /// Offset of a window position in the image.
  std::size_t corner(std::size_t y, std::size_t x) const {
    return y * window_.stride.height * row() + x * window_.stride.width * window_.channels;
  }

  Window window_;
  std::size_t channels_out_;
  const ProductLevel* level_ = &product_level();
  std::vector<float> weight_;         ///< [channels out, ky, kx, channels]
  std::span<float> weight_gradient_;  ///< the same
  std::vector<float> image_;          ///< [height, width, channels]
  std::vector<SparseTerm> terms_;
  std::vector<std::size_t> counts_;
};

}  // namespace signet
