#include "core/model/layers/window.hpp"

#include <algorithm>
#include <string>

namespace signet {
namespace {

Error window_error(std::string message) {
  return {ErrorKind::Mismatch, std::move(message)};
}

/// "3", or "3x1" if height and width differ.
std::string extent_text(const HeightWidth& extent) {
  const std::string width = std::to_string(extent.width);
  return extent.height == extent.width ? width : std::to_string(extent.height) + "x" + width;
}

std::string padding_text(const HeightWidth& padding) {
  return padding == HeightWidth{} ? "" : " with padding " + extent_text(padding);
}

Status check_shape(const LayerSpec& spec, const Shape& input) {
  if (input.size() != 3)
    return window_error("needs an input of channels x height x width, but gets " +
                        shape_text(input) + "; set model.input to [channels, height, width]," +
                        " and put any flatten layer after this layer");
  if (is_one_dimensional(spec.kind) && input[1] != 1)
    return window_error(
        "works along one dimension, but its input " + shape_text(input) + " has a height of " +
        std::to_string(input[1]) +
        "; set model.input to [channels, length], or use the 2d version of this layer");
  return {};
}

Result<Window> make_window(const LayerSpec& spec, const Shape& input) {
  if (auto fits = check_shape(spec, input); !fits) return fits.error();
  const HeightWidth kernel = kernel_of(spec), stride = stride_of(spec), padding = padding_of(spec);
  if (kernel.height == 0 || kernel.width == 0)
    return window_error("kernel is 0, must be at least 1");
  if (std::max({padding.height, padding.width, stride.height, stride.width}) > kElementsMax)
    return window_error("padding and stride must be at most " + std::to_string(kElementsMax));
  Window window;
  window.channels = input[0];
  window.height = input[1] + 2 * padding.height;
  window.width = input[2] + 2 * padding.width;
  window.kernel = kernel;
  window.stride = stride;
  const std::string place =
      "kernel " +
      (is_one_dimensional(spec.kind) ? std::to_string(kernel.width) : extent_text(kernel));
  const std::string over = shape_text(input) + padding_text(padding);
  if (kernel.height > window.height || kernel.width > window.width) {
    const std::size_t smaller = std::min(window.height, window.width);
    const bool square = kernel.height == kernel.width;
    const HeightWidth most =
        square ? HeightWidth{smaller, smaller} : HeightWidth{window.height, window.width};
    return window_error(
        place + " does not fit its input " + over + "; it may be at most " +
        (is_one_dimensional(spec.kind) ? std::to_string(window.width) : extent_text(most)));
  }
  window.out_height = (window.height - kernel.height) / stride.height + 1;
  window.out_width = (window.width - kernel.width) / stride.width + 1;
  if (!count_elements({window.channels, window.height, window.width}) ||
      !count_elements({window.channels, kernel.height, kernel.width, window.out_width}))
    return window_error(place + " over its input " + over + " needs more than the " +
                        std::to_string(kElementsMax) + " values allowed");
  return window;
}

}  // namespace

HeightWidth kernel_of(const LayerSpec& layer) {
  if (is_one_dimensional(layer.kind)) return {1, layer.kernel};
  return {layer.kernel_height.value_or(layer.kernel), layer.kernel};
}

HeightWidth stride_of(const LayerSpec& layer) {
  const HeightWidth usual = is_convolution(layer.kind) ? HeightWidth{1, 1} : kernel_of(layer);
  const std::size_t height =
      is_one_dimensional(layer.kind) ? 1 : layer.stride_height.value_or(layer.stride);
  return {height == 0 ? usual.height : height, layer.stride == 0 ? usual.width : layer.stride};
}

HeightWidth padding_of(const LayerSpec& layer) {
  if (is_one_dimensional(layer.kind)) return {0, layer.padding};
  return {layer.padding_height.value_or(layer.padding), layer.padding};
}

std::vector<OnnxAttribute> onnx_window(const LayerSpec& layer) {
  const auto list = [](const HeightWidth& extent) {
    return std::vector{static_cast<std::int64_t>(extent.height),
                       static_cast<std::int64_t>(extent.width)};
  };
  std::vector<OnnxAttribute> attributes{{"kernel_shape", list(kernel_of(layer))},
                                        {"strides", list(stride_of(layer))}};
  if (is_convolution(layer.kind)) {
    const auto pads = list(padding_of(layer));
    attributes.push_back({"pads", {pads[0], pads[1], pads[0], pads[1]}});  // beginnings, then ends
  }
  return attributes;
}

Result<Window> make_conv_window(const LayerSpec& spec, const Shape& input) {
  return make_window(spec, input);
}

Result<Window> make_pool_window(const LayerSpec& spec, const Shape& input) {
  if (const HeightWidth padding = padding_of(spec); padding != HeightWidth{})
    return window_error("padding is " + extent_text(padding) +
                        ", but only a convolution has padding; remove it");
  return make_window(spec, input);
}

}  // namespace signet
