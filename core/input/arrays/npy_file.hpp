#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "core/input/arrays/feature_array.hpp"
#include "core/input/arrays/npy_header.hpp"

namespace signet {

/// NumPy's .npy files, versions 1 to 3 (numpy.lib.format), of both byte orders, in C or Fortran
/// order (converted to C order): bool (b1), integers (i1 to i8, u1 to u8) and floats (f2, f4, f8).
/// `file` is only used in errors.
///
/// All three readers fail with Malformed (not .npy, an invalid header, or another length than the
/// header requires) or Mismatch (another type).

/// Reads features block by block, so that neither the file nor its floats need to be in memory. A
/// file in Fortran order is one block. u1 stays bytes; all other types become float, rounded to the
/// nearest. A double beyond the range of a float becomes infinite.
class NpyFeatures {
 public:
  /// Returns the next bytes of a file, and none at its end.
  using ReadMore = std::function<Result<Bytes>()>;

  /// The file has `size` bytes, and begins with `start`. `more` is only called for the others.
  static Result<NpyFeatures> open(std::string file, std::size_t size, Bytes start, ReadMore more);
  /// The next block, until FeatureArray::after is 0. Fails like `more`, and if the file has shrunk.
  Result<FeatureArray> next();

 private:
  NpyFeatures() = default;
  /// Reads until `count` bytes follow used_, or the file ends.
  Status fill(std::size_t count);

  std::string file_;
  ReadMore more_;
  Bytes bytes_;
  NpyHeader header_;
  std::size_t size_ = 0, read_ = 0;  // bytes of the file
  std::size_t used_ = 0;             // of bytes_
  std::size_t data_bytes_ = 0, samples_done_ = 0;
};

/// Parses labels: integers, or floats with integer values, of shape [samples] or [samples, 1].
/// NaN is kMissingLabel, and with `skips_fractions` so is any other float. Other arrays are a
/// Mismatch.
Result<std::vector<std::int64_t>> parse_npy_labels(ByteView bytes, const std::string& file,
                                                   bool skips_fractions = false);

/// Targets are always float.
struct TargetArray {
  std::vector<std::size_t> shape;
  std::vector<float> values;
};
Result<TargetArray> parse_npy_targets(ByteView bytes, const std::string& file);

}  // namespace signet
