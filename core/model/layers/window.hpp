#pragma once

#include <array>
#include <cstddef>
#include <vector>

#include "core/base/result.hpp"
#include "core/model/layers/layer_type.hpp"
#include "core/model/shape.hpp"

namespace signet {

// Sizes of a convolution or pool over {channels, height, width}, with their defaults.
HeightWidth kernel_of(const LayerSpec& layer);
HeightWidth stride_of(const LayerSpec& layer);
HeightWidth padding_of(const LayerSpec& layer);

// Their keys, for a window of 1 or 2 dimensions.
constexpr SizeKey kernel_key(int dimensions, const char* meaning) {
  const auto height = dimensions == 2 ? &LayerSpec::kernel_height : nullptr;
  return {"kernel", meaning, &LayerSpec::kernel, 1, 1024, "values", nullptr, height, kernel_of};
}
constexpr SizeKey stride_key(int dimensions, const char* meaning, const char* otherwise) {
  const auto height = dimensions == 2 ? &LayerSpec::stride_height : nullptr;
  return {"stride", meaning, &LayerSpec::stride, 1, 1024, "values", otherwise, height, stride_of};
}
constexpr SizeKey padding_key(int dimensions, const char* meaning) {
  const auto height = dimensions == 2 ? &LayerSpec::padding_height : nullptr;
  return {"padding", meaning, &LayerSpec::padding, 0, 1024, "values", "0", height, padding_of};
}
inline constexpr std::array kPool1dKeys = {
    kernel_key(1, "length of the window"),
    stride_key(1, "step from window to window", "as the kernel")};
inline constexpr std::array kPool2dKeys = {
    kernel_key(2, "height and width of the window"),
    stride_key(2, "step from window to window", "as the kernel")};

/// The same sizes for ONNX, always in two dimensions.
std::vector<OnnxAttribute> onnx_window(const LayerSpec& layer);

/// A window that moves over each channel of an image, for convolutions and pools. The size of the
/// image includes the padding.
struct Window {
  std::size_t channels = 0, height = 0, width = 0;
  HeightWidth kernel, stride;
  std::size_t out_height = 0, out_width = 0;

  std::size_t image_size() const { return channels * height * width; }
  std::size_t positions() const { return out_height * out_width; }  ///< number of window positions
  std::size_t patch_size() const { return channels * kernel.height * kernel.width; }
};

/// Window of a convolution over an input {channels, height, width}; the height is 1 for
/// one-dimensional layers. Fails with Mismatch if the input is not an image, the kernel is 0 or too
/// large, or a size exceeds its limit.
Result<Window> make_conv_window(const LayerSpec& spec, const Shape& input);

/// Window of a pool; padding is an error.
Result<Window> make_pool_window(const LayerSpec& spec, const Shape& input);

}  // namespace signet
