#pragma once

#include <vector>

#include "core/backbone/onnx_file.hpp"

namespace signet {

/// The input that is no constant; null unless there is exactly one.
const onnx_file::Port* only_input(const onnx_file::Model& model);

/// The part of an ONNX graph that computes the features.
struct NeededNodes {
  std::vector<const onnx_file::Node*> nodes;  ///< in the order of the file
  std::string_view result;                    ///< name of a global mean, or of the last feature map
};

/// Cuts the graph after its last global mean, if the output depends on `input` only through that.
/// Other means are inside the network, as in blocks that weight their channels. Older
/// networks flatten an AveragePool in place of a global mean; they are cut before that pooling.
NeededNodes needed_nodes(const onnx_file::Model& model, std::string_view input);

}  // namespace signet
