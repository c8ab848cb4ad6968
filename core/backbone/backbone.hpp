#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "core/backbone/aligned_floats.hpp"
#include "core/backbone/convolution.hpp"
#include "core/backbone/plan.hpp"

namespace signet {

/// A frozen network that turns pictures of one size into features. It does not need its file any
/// more, and threads may share it.
class Backbone {
 public:
  /// Fails like plan_backbone(), or with Mismatch if the weights need too much memory.
  static Result<Backbone> create(const BackboneGraph& graph, std::size_t height, std::size_t width,
                                 PixelScale pixels);

  std::size_t features() const { return plan_.steps.back().result.shape.channels; }

  /// The features of `picture`, [channels, height, width]. Each thread needs its own `memory`,
  /// which is empty at first, and which the result is a view of.
  std::span<const float> compute(std::span<const std::uint8_t> picture,
                                 AlignedFloats& memory) const;

 private:
  Backbone(BackbonePlan plan, PixelScale pixels);
  void set_picture(std::span<const std::uint8_t> picture, float* to) const;

  BackbonePlan plan_;
  PixelScale pixels_;
  std::vector<FrozenConvolution> convolutions_;  // in the order of the steps
};

}  // namespace signet
