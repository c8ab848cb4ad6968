#include "core/backbone/backbone.hpp"

#include <algorithm>
#include <utility>

#include "core/backbone/loops.hpp"
#include "core/backbone/onnx_file.hpp"
#include "core/model/products/kernel.hpp"

namespace signet {

extern const BackboneLoops kLoopsBaseline;

#if defined(SIGNET_LOOP_LEVELS)
extern const BackboneLoops kLoopsAvx2;

const BackboneLoops& backbone_loops() {
  return product_level().lanes >= 8 ? kLoopsAvx2 : kLoopsBaseline;
}
#else
const BackboneLoops& backbone_loops() {
  return kLoopsBaseline;
}
#endif

namespace {

std::size_t pixels_of(const PlacedMap& map) {
  return map.shape.height * map.shape.width;
}

void take_mean(const float* from, std::size_t pixels, const PixelRows& to) {
  std::fill_n(to.data, to.columns, 0.0F);
  // With the step 0, all rows of the result are the same one.
  backbone_loops().combine(from, to.data, 0, false, {to.data, pixels, to.columns, 0});
  for (float& sum : std::span(to.data, to.columns)) sum /= static_cast<float>(pixels);
}

void join_channels(const BackboneStep& step, const float* memory, PixelRows to) {
  for (const PlacedMap& input : step.inputs) {
    const std::size_t channels = input.shape.channels;
    for (std::size_t row = 0; row < to.rows; ++row)
      std::copy_n(memory + input.offset + row * channels, channels, to.data + row * to.row_step);
    to.data += channels;
  }
}

/// All operators but convolutions.
void apply_step(const BackboneStep& step, float* memory) {
  const BackboneLoops& loops = backbone_loops();
  const BackboneNode& node = step.node;
  const float* const from = memory + step.inputs[0].offset;
  const PixelRows to{memory + step.result.offset, pixels_of(step.result), node.channels,
                     node.channels};
  const ChannelWindow window{from,      to.data,     step.inputs[0].shape, step.result.shape,
                             node.rows, node.columns};
  switch (node.op) {
    case BackboneOp::Activation:
      std::copy_n(from, to.rows * to.columns, to.data);
      return loops.activate(to, node.bias.data(), node.activation);
    case BackboneOp::Scale:
      loops.combine(from, node.scale.data(), 0, true, to);
      return loops.activate(to, node.bias.data(), {});
    case BackboneOp::Add:
    case BackboneOp::Mul:
      return loops.combine(from, memory + step.inputs[1].offset,
                           pixels_of(step.inputs[1]) == 1 ? 0 : node.channels,
                           node.op == BackboneOp::Mul, to);
    case BackboneOp::MaxPool: return loops.max_pool(window);
    case BackboneOp::AveragePool: return loops.average_pool(window, node.counts_padding);
    case BackboneOp::Mean: return take_mean(from, pixels_of(step.inputs[0]), to);
    case BackboneOp::Concat: return join_channels(step, memory, to);
    case BackboneOp::Conv: break;
  }
}

}  // namespace

Result<Backbone> Backbone::create(const BackboneGraph& graph, std::size_t height, std::size_t width,
                                  PixelScale pixels) {
  constexpr std::uint64_t floats_max = std::uint64_t{1} << 26;
  auto plan = plan_backbone(graph, height, width);
  if (!plan) return plan.error();
  std::uint64_t floats = 0;
  for (const BackboneStep& step : plan->steps)
    if (step.node.op == BackboneOp::Conv) floats += FrozenConvolution::memory_for(step);
  if (floats > floats_max) return onnx_file::too_large("256 MiB of weights in memory");
  return Backbone(*std::move(plan), pixels);
}

Backbone::Backbone(BackbonePlan plan, PixelScale pixels) : plan_(std::move(plan)), pixels_(pixels) {
  for (BackboneStep& step : plan_.steps) {
    if (step.node.op == BackboneOp::Conv) convolutions_.emplace_back(step);
    step.node.weights = {};
    step.node.bias.resize(step.node.channels);
  }
}

std::span<const float> Backbone::compute(std::span<const std::uint8_t> picture,
                                         AlignedFloats& memory) const {
  if (memory.empty()) memory = AlignedFloats(plan_.memory);
  float* const values = memory.data();
  set_picture(picture, values + plan_.picture.offset);
  auto convolution = convolutions_.begin();
  for (const BackboneStep& step : plan_.steps) {
    if (step.node.op == BackboneOp::Conv) {
      (convolution++)
          ->apply(values + step.inputs[0].offset, values + plan_.scratch_offset,
                  values + step.result.offset);
    } else {
      apply_step(step, values);
    }
  }
  return {values + plan_.steps.back().result.offset, features()};
}

void Backbone::set_picture(std::span<const std::uint8_t> picture, float* to) const {
  const std::size_t pixels = pixels_of(plan_.picture), channels = plan_.picture.shape.channels;
  SIGNET_CHECK(picture.size() == pixels * channels, "a picture of the backbone's size");
  for (std::size_t channel = 0; channel < channels; ++channel) {
    const auto [factor, offset] = pixel_map(pixels_, channel, channels);
    for (std::size_t i = 0; i < pixels; ++i)
      to[i * channels + channel] =
          static_cast<float>(picture[channel * pixels + i]) * factor + offset;
  }
}

}  // namespace signet
