#pragma once

#include <cstdint>
#include <optional>

#include "coordinator/store/sqlite_handle.hpp"
#include "core/base/ids.hpp"

// Internal to coordinator/store.

namespace signet {

/// Limits the size of a state file. The newest rounds and evaluations stay complete. Older rounds
/// are divided into at most kSpansMax spans of equal length, a power of two; each keeps its first
/// round, and its first evaluation with the round that led to it. The best evaluations stay, too,
/// because stop conditions depend on them.
class Thinning {
 public:
  static constexpr std::uint64_t kWholeRounds = 100'000, kWholeEvaluations = 20'000;
  static constexpr std::uint64_t kSpansMax = 32'768;
  /// A pass begins each time that the run has gone on for this number of rounds.
  static constexpr std::uint64_t kPassEvery = 16'384;
  /// Limits the time of a step. Only a file that was never thinned needs several for a pass.
  static constexpr std::uint64_t kRowsPerStep = 200'000;

  /// Call within a transaction, when the first round that may have to be replayed has moved from
  /// `before` to `oldest`. Fails like SqliteHandle::run().
  Status step(SqliteHandle& file, RoundId before, RoundId oldest);

 private:
  std::optional<std::uint64_t> next_;  // the round at which an unfinished pass continues
};

}  // namespace signet
