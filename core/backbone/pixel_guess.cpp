#include "core/backbone/pixel_guess.hpp"

#include <algorithm>
#include <optional>
#include <vector>

namespace signet {
namespace {

/// The pixels that this map turns into small values around 0; none if it is no such map.
std::optional<PixelScale> scale_taken_by(const PixelMap& map) {
  if (!(map.factor > 0)) return std::nullopt;
  const float centre = -map.offset / map.factor;
  // The smallest usual divisor is ImageNet's deviation of 57. Networks of Caffe only subtract.
  if (map.factor < 1.0F / 40 || (centre > 80 && centre < 160)) return PixelScale::Raw;
  if (map.factor > 1.9F && centre > 0.3F && centre < 0.6F) return PixelScale::Unit;
  return std::nullopt;
}

/// Follows the scalings with which a network begins, until they tell the same for all channels.
std::optional<PixelScale> own_scale(const BackboneGraph& graph) {
  std::vector<PixelMap> maps(graph.channels, {1, 0});
  for (std::size_t i = 0; i < graph.nodes.size(); ++i) {
    const BackboneNode& node = graph.nodes[i];
    if (node.op != BackboneOp::Scale || node.inputs[0] != i) break;
    for (std::size_t c = 0; c < maps.size(); ++c)
      maps[c] = {maps[c].factor * node.scale[c], maps[c].offset * node.scale[c] + node.bias[c]};
    const auto taken = scale_taken_by(maps[0]);
    const auto agrees = [&](const PixelMap& map) { return scale_taken_by(map) == taken; };
    if (taken && std::ranges::all_of(maps, agrees)) return taken;
  }
  return std::nullopt;
}

/// PyTorch also exports auto_pad, but only for the stride 1.
bool pads_like_tensorflow(const BackboneNode& node) {
  return node.op == BackboneOp::Conv && (node.rows.before != node.rows.after ||
                                         (node.same != SamePadding::None && node.rows.stride > 1));
}

}  // namespace

PixelScale guess_pixels(const BackboneGraph& graph, bool channels_last) {
  // Networks of TensorFlow mostly take -1 to 1.
  const bool tensorflow = channels_last || std::ranges::any_of(graph.nodes, pads_like_tensorflow);
  return own_scale(graph).value_or(tensorflow ? PixelScale::Symmetric : PixelScale::Imagenet);
}

}  // namespace signet
