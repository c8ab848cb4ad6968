#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "core/backbone/aligned_floats.hpp"
#include "core/backbone/plan.hpp"

namespace signet {

/// A convolution of a backbone with its bias and activation. Its weights are copied once, into the
/// order in which they are read.
class FrozenConvolution {
 public:
  explicit FrozenConvolution(const BackboneStep& step);

  /// The floats that an object for this step holds.
  static std::uint64_t memory_for(const BackboneStep& step);

  /// `scratch` is that of the plan.
  void apply(const float* from, float* scratch, float* to) const;

 private:
  void pack_panels(ByteView weights);
  void copy_padded(const float* from, std::size_t group, float* into) const;
  void multiply(const float* from, std::size_t group, float* to) const;

  MapShape in_, out_;
  WindowAxis rows_, columns_;
  std::size_t groups_;
  BackboneActivation activation_;
  std::vector<float> bias_;
  MapShape padded_;  // the input of a group
  AlignedFloats weights_;
  std::vector<std::uint32_t> patches_;  // offsets in padded_; empty for a depthwise convolution
};

}  // namespace signet
