#pragma once

#include <cstddef>
#include <string>

#include "core/backbone/backbone.hpp"
#include "core/base/data_files.hpp"
#include "core/data/settings/media_spec.hpp"

namespace signet {

/// Reads and checks the ONNX file at `path`, with the weights beside it and without its classifier,
/// and returns the number of its features. Sets the file and the digest of `media`, and the input
/// and the pixels if they are not set.
///
/// Fails like `read`, with_external_weights() and backbone_of(), or with Mismatch if `media` has
/// another digest.
Result<std::size_t> attach_backbone(MediaSpec& media, const std::string& path,
                                    const ReadFile& read);

/// The graph of media.backbone_file, if it suits the other settings. Fails with Missing without the
/// file, with Mismatch, or like read_backbone_graph().
Result<BackboneGraph> backbone_graph_of(const MediaSpec& media);

/// Fails like backbone_graph_of() and Backbone::create().
Result<Backbone> backbone_of(const MediaSpec& media);

}  // namespace signet
