#include "core/backbone/convolution.hpp"

#include <algorithm>

#include "core/backbone/loops.hpp"
#include "core/data/array.hpp"
#include "core/model/products/kernel.hpp"

namespace signet {
namespace {

bool is_depthwise(const BackboneStep& step) {
  return step.node.groups == step.node.channels &&
         step.node.groups == step.inputs[0].shape.channels;
}

/// The columns of a group's panels.
std::size_t whole_panels(std::size_t columns) {
  const std::size_t width = product_level().width;
  return (columns + width - 1) / width * width;
}

std::uint64_t packed_weights(const BackboneStep& step) {
  const BackboneNode& node = step.node;
  const std::uint64_t depth = node.weights.size() / sizeof(float) / node.channels;
  return depth * (is_depthwise(step) ? node.channels
                                     : whole_panels(node.channels / node.groups) * node.groups);
}

float weight_at(ByteView weights, std::size_t i) {
  return load_number<float>(&weights[i * sizeof(float)], false);
}

}  // namespace

std::uint64_t FrozenConvolution::memory_for(const BackboneStep& step) {
  return packed_weights(step) + step.result.shape.height * step.result.shape.width;
}

FrozenConvolution::FrozenConvolution(const BackboneStep& step)
    : in_(step.inputs[0].shape),
      out_(step.result.shape),
      rows_(step.node.rows),
      columns_(step.node.columns),
      groups_(step.node.groups),
      activation_(step.node.activation),
      bias_(step.node.bias),
      padded_{in_.height + rows_.before + rows_.after, in_.width + columns_.before + columns_.after,
              in_.channels / groups_},
      weights_(static_cast<std::size_t>(packed_weights(step))) {
  if (is_depthwise(step)) {
    const std::size_t taps = rows_.kernel * columns_.kernel;
    for (std::size_t i = 0; i < taps * groups_; ++i)
      weights_.data()[i % taps * groups_ + i / taps] = weight_at(step.node.weights, i);
    return;
  }
  pack_panels(step.node.weights);
  for (std::size_t y = 0; y < out_.height; ++y)
    for (std::size_t x = 0; x < out_.width; ++x)
      patches_.push_back(static_cast<std::uint32_t>(
          (y * rows_.stride * padded_.width + x * columns_.stride) * padded_.channels));
}

/// A column for each output, and a row for each value of a patch (see ProductLevel::width).
void FrozenConvolution::pack_panels(ByteView weights) {
  const std::size_t width = product_level().width, outputs = out_.channels / groups_;
  const std::size_t taps = rows_.kernel * columns_.kernel, depth = taps * padded_.channels;
  std::size_t next = 0;
  for (std::size_t output = 0; output < out_.channels; ++output) {
    const std::size_t column = output / outputs * whole_panels(outputs) + output % outputs;
    float* const panel = weights_.data() + column / width * width * depth + column % width;
    for (std::size_t channel = 0; channel < padded_.channels; ++channel)
      for (std::size_t tap = 0; tap < taps; ++tap)
        panel[(tap * padded_.channels + channel) * width] = weight_at(weights, next++);
  }
}

void FrozenConvolution::apply(const float* from, float* scratch, float* to) const {
  if (patches_.empty())
    return backbone_loops().depthwise({from, to, in_, out_, rows_, columns_}, weights_.data(),
                                      bias_.data(), activation_);
  if (groups_ == 1 && padded_.height == in_.height && padded_.width == in_.width)
    return multiply(from, 0, to);
  for (std::size_t group = 0; group < groups_; ++group) {
    copy_padded(from, group, scratch);
    multiply(scratch, group, to);
  }
}

void FrozenConvolution::copy_padded(const float* from, std::size_t group, float* into) const {
  const std::size_t channels = padded_.channels;
  into = std::fill_n(into, rows_.before * padded_.width * channels, 0.0F);
  for (std::size_t y = 0; y < in_.height; ++y, from += in_.width * in_.channels) {
    into = std::fill_n(into, columns_.before * channels, 0.0F);
    if (groups_ == 1) into = std::copy_n(from, in_.width * channels, into);
    for (std::size_t x = 0; groups_ > 1 && x < in_.width; ++x)
      into = std::copy_n(from + x * in_.channels + group * channels, channels, into);
    into = std::fill_n(into, columns_.after * channels, 0.0F);
  }
  std::fill_n(into, rows_.after * padded_.width * channels, 0.0F);
}

/// In blocks, so that the weights stay in the second-level cache of a small board, and the results
/// in the first one until they are activated.
void FrozenConvolution::multiply(const float* from, std::size_t group, float* to) const {
  constexpr std::size_t panels_max = std::size_t{1} << 15, results_max = std::size_t{1} << 12;
  constexpr std::size_t tile_rows = 24;  // whole tiles for each instruction set
  const ProductLevel& level = product_level();
  LeftMatrix patches{.data = from,
                     .run_length = columns_.kernel * padded_.channels,
                     .runs = rows_.kernel,
                     .run_step = padded_.width * padded_.channels};
  const std::size_t depth = patches.depth(), outputs = out_.channels / groups_;
  const float* const panels = weights_.data() + group * whole_panels(outputs) * depth;
  const std::size_t columns_max = whole_panels(std::max<std::size_t>(1, panels_max / depth));
  for (std::size_t column = 0; column < outputs; column += columns_max) {
    const std::size_t columns = std::min(columns_max, outputs - column);
    const std::size_t first = group * outputs + column;
    const std::size_t rows_max =
        std::max<std::size_t>(1, results_max / columns / tile_rows) * tile_rows;
    for (std::size_t row = 0, rows = 0; row < patches_.size(); row += rows) {
      // A few remaining rows would take as long as a whole tile.
      const std::size_t left = patches_.size() - row;
      rows = left < rows_max + tile_rows / 2 ? left : rows_max;
      const PixelRows block{to + row * out_.channels + first, rows, columns, out_.channels};
      patches.row_offsets = &patches_[row];
      level.multiply(patches, rows, panels + column * depth, columns,
                     {block.data, block.row_step, 1, false});
      backbone_loops().activate(block, &bias_[first], activation_);
    }
  }
}

}  // namespace signet
