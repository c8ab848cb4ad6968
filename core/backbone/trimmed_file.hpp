#pragma once

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"

namespace signet {

/// The ONNX file without the nodes and weights after its last global mean, which may be most of its
/// size. A file without such nodes stays as it is. Fails like onnx_file::parse().
Result<Bytes> without_classifier(Bytes file);

}  // namespace signet
