#pragma once

#include <cstddef>
#include <cstdint>

namespace signet {

/// Limit in bytes of the additional memory that a run may need, for a model of `dimension` and this
/// number of agents. It is twice the expected use, which includes the `more` of an
/// evaluation (Evaluator::working_bytes()) and of rotated votes, plus 256 MiB for SQLite and
/// connections of others.
constexpr std::uint64_t memory_allowance(std::size_t dimension, std::size_t agents,
                                         std::uint64_t more = 0) {
  constexpr std::uint64_t kAnyRun = std::uint64_t{256} << 20U;
  // Floats per parameter: the replica, three snapshots that are sent, evaluated or saved, and the
  // log.
  constexpr std::uint64_t kFloats = 5, kTwice = 2;
  constexpr std::uint64_t kConnection = 128 << 10;  // libzmq's queues and buffers
  const std::uint64_t d = dimension, boards = agents * (d / 8 + kConnection);
  return kAnyRun + kTwice * (kFloats * 4 * d + boards + more);
}

}  // namespace signet
