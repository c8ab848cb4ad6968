#pragma once

#include <cstddef>

#include "core/base/result.hpp"
#include "core/model/shape.hpp"
#include "core/model/spec.hpp"

namespace signet {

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
