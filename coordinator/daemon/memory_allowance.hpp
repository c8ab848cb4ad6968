#pragma once

#include <cstddef>
#include <cstdint>

namespace signet {

/// Limit in bytes of the additional memory that a run may need, for a model of `dimension` and this
/// number of known agents. Twice the sum of docs/architecture.md (Guarantees, 5) and `evaluation`
/// (Evaluator::working_bytes()), plus 256 MiB for connections and SQLite.
constexpr std::uint64_t memory_allowance(std::size_t dimension, std::size_t agents,
                                         std::uint64_t evaluation = 0) {
  constexpr std::uint64_t kAnyRun = std::uint64_t{256} << 20U;
  // Floats per parameter: the replica, three snapshots that are sent, evaluated or saved, and the
  // log.
  constexpr std::uint64_t kFloats = 5, kTwice = 2;
  const std::uint64_t d = dimension, votes = agents * (d / 8 + 1);
  return kAnyRun + kTwice * (kFloats * 4 * d + votes + evaluation);
}

}  // namespace signet
