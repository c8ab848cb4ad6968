#pragma once

#include <string>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "core/model/network.hpp"

namespace signet {

/// Initial parameters from another model. Layers have the names of exported files, such as
/// "2.dense".
struct StartingPoint {
  struct Taken {
    std::string layer, source;  ///< source: name of the layer in the file
  };
  std::vector<float> parameters;        ///< x_0, [dimension]
  std::vector<Taken> taken;             ///< layers from the file
  std::vector<std::string> random;      ///< layers without a counterpart in the file
  std::vector<std::string> not_needed;  ///< other tensors of the file
  /// The model's first layer is the first one of the file, and its last layer the last one.
  bool has_first = false, has_last = false;
};

/// Replaces layers of `random`, the x_0 of a model with these blocks, by those of a safetensors
/// file. A layer is a weight and a bias; a missing bias is 0. Each layer first gets the one with
/// its name and shape. The remaining layers then get, in order, the first unused one with their
/// shape. Layers of the file are in natural order of their names, because safetensors files have no
/// order.
///
/// Fails with Malformed like tensors_in_safetensors(), or if a value is not finite, and with
/// Mismatch if no layer suits, or one has a dtype that floats_of() does not support.
Result<StartingPoint> begin_with(ByteView file, const std::vector<ParameterBlock>& blocks,
                                 std::vector<float> random);

}  // namespace signet
