#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "core/model/network.hpp"
#include "core/model/shape.hpp"

namespace signet {

/// The texts in "__metadata__" of a safetensors file.
using Metadata = std::vector<std::pair<std::string, std::string>>;

/// Name of the tensor of bytes that holds a backbone's ONNX file. Versions without backbones refuse
/// a model that has it.
inline constexpr std::string_view kBackboneTensor = "backbone.onnx";

/// Writes parameters as a safetensors file (huggingface.co/docs/safetensors): the length of the
/// header as little-endian u64, a JSON header with dtype F32, shape and data_offsets of each block
/// and the "__metadata__", padded with spaces to a multiple of 8 bytes, then the little-endian
/// floats in the order of `blocks`.
///
/// The number of `parameters` must agree with the blocks. Bytes of the metadata that are not UTF-8
/// are replaced by U+FFFD. A `backbone` follows the parameters.
Bytes to_safetensors(const std::vector<ParameterBlock>& blocks, std::span<const float> parameters,
                     const Metadata& metadata, ByteView backbone = {});
/// The bytes of to_safetensors() before the parameters.
Bytes safetensors_header(const std::vector<ParameterBlock>& blocks, const Metadata& metadata,
                         std::size_t backbone_bytes);

/// The number of bytes before the values of a file; none unless `start` has all of them.
std::optional<std::size_t> header_bytes(ByteView start);

/// The texts in "__metadata__" of a file in their order; empty if it has none. Fails with Malformed
/// if the file is not a safetensors file; the message names the actual format if it is known.
Result<Metadata> metadata_from_safetensors(ByteView file);

/// A tensor of a safetensors file, with a view of its values.
struct TensorView {
  std::string name, dtype;  ///< "fc1.weight", "F32"
  Shape shape;
  ByteView data;
};

/// Like the other safetensors_header(), for a file in which `others` follow the parameters.
Bytes safetensors_header(const std::vector<ParameterBlock>& blocks, const Metadata& metadata,
                         const std::vector<TensorView>& others);

/// All tensors of a file in the order of its header. Fails with Malformed like
/// parameters_from_safetensors(), or if the size of a tensor contradicts its dtype and shape.
Result<std::vector<TensorView>> tensors_in_safetensors(ByteView file);

/// Values of a tensor with dtype F32, F16 or BF16; fails with Mismatch for others.
Result<std::vector<float>> floats_of(const TensorView& tensor);

/// Reads parameters for `blocks` from a safetensors file with its tensors in any order.
///
/// Fails with Malformed (not a safetensors file: too short, a header longer than the file, invalid
/// JSON, offsets outside the data, overlaps or gaps) or Mismatch (a missing or unknown tensor, or
/// another dtype or shape); names the tensor and both shapes. With `backbone`, the file must
/// have that tensor, too, and `backbone` becomes a view of it.
Result<std::vector<float>> parameters_from_safetensors(ByteView file,
                                                       const std::vector<ParameterBlock>& blocks,
                                                       ByteView* backbone = nullptr);

}  // namespace signet
