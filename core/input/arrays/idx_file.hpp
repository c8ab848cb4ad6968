#pragma once

#include <string>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "core/input/arrays/feature_array.hpp"

namespace signet {

struct IdxHeader {
  std::vector<std::size_t> shape;
  std::size_t size = 0;   ///< bytes of the header itself
  bool of_bytes = false;  ///< false: the values are 32-bit floats
};

/// Parses the header at the beginning of an IDX file. Fails like parse_idx(), but does not check
/// the length of the file.
Result<IdxHeader> parse_idx_header(ByteView bytes, const std::string& file);

/// Parses an IDX file (the format of MNIST, http://yann.lecun.com/exdb/mnist): two zero bytes, the
/// type (0x08 unsigned byte, 0x0D float32), the rank, a big-endian 32-bit size per dimension, then
/// the big-endian values row by row. `file` is only used in errors. Fails with Malformed (not IDX,
/// or another length than the header requires) or Mismatch (another type).
Result<FeatureArray> parse_idx(ByteView bytes, const std::string& file);

/// Parses an IDX file of labels: rank 1 and unsigned bytes. Fails like parse_idx(), and with
/// Mismatch for another rank or type.
Result<std::vector<std::int64_t>> parse_idx_labels(ByteView bytes, const std::string& file);

}  // namespace signet
