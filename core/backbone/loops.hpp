#pragma once

#include <cstddef>

#include "core/backbone/operations.hpp"

namespace signet {

/// Values in memory, a row for each pixel.
struct PixelRows {
  float* data = nullptr;
  std::size_t rows = 0, columns = 0, row_step = 0;
};

/// A window that moves over each channel by itself.
struct ChannelWindow {
  const float* from = nullptr;
  float* to = nullptr;
  MapShape in, out;
  WindowAxis rows, columns;
};

/// The inner loops of a backbone besides its matrix products, for one instruction set. Like
/// ProductLevel, each file loops_*.cpp compiles loops.inc, which calls no inline functions of other
/// headers.
struct BackboneLoops {
  /// value = function(value + bias of its column).
  void (*activate)(const PixelRows& values, const float* bias, const BackboneActivation& function);
  /// A convolution of each channel; `weights` is [rows, columns, channels].
  void (*depthwise)(const ChannelWindow& window, const float* weights, const float* bias,
                    const BackboneActivation& function);
  void (*max_pool)(const ChannelWindow& window);
  void (*average_pool)(const ChannelWindow& window, bool counts_padding);
  /// to = a + b, or a * b. The rows of `a` are contiguous, and those of `b` are `b_step` apart.
  void (*combine)(const float* a, const float* b, std::size_t b_step, bool multiplies,
                  const PixelRows& to);
};

/// Those for the instruction set of product_level().
const BackboneLoops& backbone_loops();

}  // namespace signet
