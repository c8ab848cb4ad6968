#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "core/backbone/graph.hpp"

namespace signet {

/// A value of the network in the memory of a thread.
struct PlacedMap {
  MapShape shape;
  std::size_t offset = 0;  ///< in floats, at the start of a cache line
};

struct BackboneStep {
  BackboneNode node;                   ///< a convolution includes the activation that follows it
  std::vector<PlacedMap> inputs = {};  ///< of Add and Mul, the second one may have a single pixel
  PlacedMap result = {};
};

/// The computation of a backbone for pictures of one size. Values whose lives do not overlap share
/// their memory.
struct BackbonePlan {
  PlacedMap picture = {};
  std::vector<BackboneStep> steps = {};  ///< the last one gives the features
  std::size_t scratch_offset = 0;        ///< room for the padded input of any convolution
  std::size_t memory = 0;                ///< floats in all
  std::uint64_t operations = 0;          ///< multiplications and comparisons for a picture
};

/// Replaces each SamePadding by the numbers of pixels for pictures of one size. Returns the height
/// and width of each value.
std::vector<MapShape> fix_padding(BackboneGraph& graph, std::size_t height, std::size_t width);

/// Fails with Mismatch if the pictures are too small for the network, or need too much memory or
/// time, or if the sizes of two inputs of a node differ.
Result<BackbonePlan> plan_backbone(const BackboneGraph& graph, std::size_t height,
                                   std::size_t width);

}  // namespace signet
