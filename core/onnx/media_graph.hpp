#pragma once

#include <cstddef>
#include <vector>

#include "core/model/file/model_card.hpp"
#include "core/onnx/graph_writer.hpp"

namespace signet::onnx_detail {

/// Adds the backbone or the spectrogram of a card, if it has one. Returns the shape of a sample of
/// the graph's input.
std::vector<std::size_t> add_media_features(GraphWriter& graph, const ModelCard& card);

}  // namespace signet::onnx_detail
