#pragma once

#include "core/base/bytes.hpp"
#include "core/base/data_files.hpp"

namespace signet {

/// The ONNX file with the weights that it keeps in other files, as PyTorch's exporter does by
/// default. A file without such weights stays as it is. `read_beside` receives names without a
/// folder.
///
/// Fails like onnx_file::parse() and `read_beside`, or with Malformed if a name leads to another
/// folder, or its file is too short.
Result<Bytes> with_external_weights(Bytes file, const ReadFile& read_beside);

}  // namespace signet
