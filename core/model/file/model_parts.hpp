#pragma once

#include <array>
#include <cstddef>
#include <vector>

#include "core/model/file/safetensors.hpp"
#include "core/model/file/trained_model.hpp"

namespace signet {

/// A model file without a copy of its parameters and its backbone. The model must outlive it.
struct ModelParts {
  Bytes start;
  ByteView parameters = {}, backbone = {};

  /// The file is these bytes, one after another.
  std::array<ByteView, 3> views() const { return {start, parameters, backbone}; }
};

/// The bytes of to_model_file(model, metadata).
ModelParts model_parts(const TrainedModel& model, const Metadata& metadata);

/// The bytes of to_safetensors() before the parameters.
Bytes safetensors_header(const std::vector<ParameterBlock>& blocks, const Metadata& metadata,
                         std::size_t backbone_bytes);

}  // namespace signet
