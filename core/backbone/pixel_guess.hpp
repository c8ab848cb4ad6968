#pragma once

#include "core/backbone/graph.hpp"

namespace signet {

/// The pixel values that a network probably expects. `channels_last` tells whether its file takes
/// pictures in TensorFlow's order.
PixelScale guess_pixels(const BackboneGraph& graph, bool channels_last);

}  // namespace signet
