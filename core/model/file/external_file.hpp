#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/model/external_tensors.hpp"
#include "core/model/file/safetensors.hpp"

namespace signet {

/// The tensors in the file of an external model.
struct ExternalFile {
  std::vector<float> parameters;  ///< in the order of the file's data
  ExternalTensors tensors;
};

/// Reads a file of signet.save(), of an earlier run, or a PyTorch state_dict. Fails like
/// tensors_in_safetensors() and check_tensors(), or with Mismatch if it does not have `dimension`
/// parameters.
Result<ExternalFile> read_external_file(ByteView file, std::size_t dimension);

/// The number of trained parameters in such a file. Fails like tensors_in_safetensors().
Result<std::size_t> count_external_parameters(ByteView file);

/// A model file whose values are not copied. They must outlive it.
struct ModelParts {
  Bytes header;
  std::vector<ByteView> values;

  /// The file is these bytes, one after another.
  std::vector<ByteView> views() const;
  Bytes joined() const;
};

/// The parts of to_safetensors(), but with the names, fixed rows, buffers and state of `tensors`,
/// which must have passed check_tensors(). `blocks` are used if `tensors` is null or the trainers
/// ignore its names.
ModelParts safetensors_parts(const std::vector<ParameterBlock>& blocks,
                             std::span<const float> parameters, Metadata metadata,
                             const SharedTensors& tensors);

/// The JSON of the trainer protocol (docs/trainer-reference.md).
std::string tensors_to_json(const ExternalTensors& tensors);
/// Fails with Malformed. The result still needs check_tensors().
Result<ExternalTensors> tensors_from_json(std::string_view text);

}  // namespace signet
