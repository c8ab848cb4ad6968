#pragma once

#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "core/wire/messages.hpp"

namespace signet {

/// The only frame of this message. A welcome and the state file contain the same bytes.
Bytes encode_tensors(const Tensors& message);

/// True if the frame has the identifier of this message.
bool is_tensors_frame(ByteView frame);

/// Decodes untrusted bytes. Fails with Malformed, also above kTensorBytesMax. The result still
/// needs check_tensors().
Result<Tensors> decode_tensors(ByteView frame);

/// The file of constants that agents download. It is a message with nothing else.
Bytes encode_constants(std::vector<RawTensor> constants);
/// Fails like decode_tensors().
Result<std::vector<RawTensor>> decode_constants(ByteView file);

}  // namespace signet
