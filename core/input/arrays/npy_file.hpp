#pragma once

#include <string>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "core/input/arrays/feature_array.hpp"

namespace signet {

/// NumPy's .npy files, versions 1 to 3 (numpy.lib.format), of both byte orders, in C or Fortran
/// order (converted to C order): bool (b1), integers (i1 to i8, u1 to u8) and floats (f2, f4, f8).
/// `file` is only used in errors.
///
/// All three functions fail with Malformed (not .npy, an invalid header, or another length than the
/// header requires) or Mismatch (another type).

/// Parses features. u1 stays bytes; all other types become float, rounded to the nearest. A double
/// beyond the range of a float becomes infinite.
Result<FeatureArray> parse_npy(ByteView bytes, const std::string& file);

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
