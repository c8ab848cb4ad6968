#pragma once

#include <cstddef>
#include <vector>

#include "core/backbone/operations.hpp"
#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "core/data/settings/media_spec.hpp"

namespace signet {

enum class BackboneOp {
  Conv,
  Activation,
  Scale,  ///< x * scale + bias, for each channel
  Add,
  Mul,
  MaxPool,
  AveragePool,
  Mean,    ///< of each channel over all pixels
  Concat,  ///< of the channels
};

/// Padding that depends on the input's size: there is a window for each stride that begins inside
/// the input. The name tells which side gets an odd pixel.
enum class SamePadding { None, After, Before };

/// An operator of a backbone. Value 0 is the picture, and value i + 1 the result of node i.
struct BackboneNode {
  BackboneOp op = BackboneOp::Mean;
  std::vector<std::size_t> inputs = {};  ///< earlier values
  std::size_t channels = 0;              ///< of the result
  WindowAxis rows = {}, columns = {};    ///< Conv, poolings
  SamePadding same = SamePadding::None;  ///< replaces their padding; see fix_padding()
  bool rounds_up = false;                ///< poolings: the last window may be incomplete
  bool counts_padding = false;           ///< AveragePool: the padding counts as zeros
  std::size_t groups = 1;                ///< Conv
  /// Conv: floats in the file, at any address: [channels, inputs of a group, rows, columns].
  ByteView weights = {};
  std::vector<float> scale = {}, bias = {};  ///< for each channel; Conv has a bias
  BackboneActivation activation = {};
};

/// A network from a picture to its features, for pictures of any size.
struct BackboneGraph {
  std::size_t channels = 3;           ///< of pictures: 1 or 3
  std::size_t height = 0, width = 0;  ///< that the file states; 0: none
  /// A guess from its first operators or its origin, because ONNX files do not state it.
  PixelScale likely_pixels = PixelScale::Imagenet;
  std::vector<BackboneNode> nodes = {};  ///< the last one is a Mean

  std::size_t features() const { return nodes.back().channels; }
};

/// Reads the network of an ONNX file, which must outlive the result. Its classifier is left out
/// (see needed_nodes()). A network that ends with a map of features gets a mean.
///
/// Fails with Malformed (damaged) or Mismatch (too large, or an operator is not supported). The
/// message does not name the file.
Result<BackboneGraph> read_backbone_graph(ByteView file);

/// The input of a backbone is pixel * factor + offset, for pixels from 0 to 255.
struct PixelMap {
  float factor, offset;
};
PixelMap pixel_map(PixelScale scale, std::size_t channel, std::size_t channels);

}  // namespace signet
