#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

namespace signet {

/// Errors of a reconstruction are counted in ranges, eight for each factor of two from 2^-32 to
/// 2^32. The first and the last range also have all smaller and larger errors.
inline constexpr std::size_t kErrorRanges = 512;

/// Counts an error in its range, and enlarges `counts` as needed. Ignores one that is not finite.
void count_error(double error, std::vector<std::uint32_t>& counts);

/// The error at a position in the ranges: range i reaches from position i to i + 1.
double error_at(double position);

}  // namespace signet
