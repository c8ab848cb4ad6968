#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <memory>
#include <vector>

#include "coordinator/round/events.hpp"
#include "core/base/bytes.hpp"
#include "core/optim/replica.hpp"
#include "core/wire/messages.hpp"

namespace signet {

/// A replica that has missed fewer rounds gets updates, any other a snapshot. At 32 rounds both
/// have the same size: 32 updates of d / 8 bytes, and a snapshot of 4 d bytes.
inline constexpr std::uint64_t kLogRounds = 32;

/// Updates outdated replicas from a limited log of updates and up to two snapshots: the newest, and
/// the previous one for agents that already read it. Each chunk is sent on request, so that a slow
/// reader only delays itself.
class CatchUpServer {
 public:
  explicit CatchUpServer(RunId run) : run_(run) {}

  void remember(SharedUpdate update);
  /// The last update in the log; null if it is empty.
  SharedUpdate last() const { return log_.empty() ? nullptr : log_.back(); }
  /// Completes that update, whose terms are not saved.
  void set_last_terms(VoteTerms terms);

  /// The answer to `request`, given the coordinator's replica.
  std::vector<std::vector<Bytes>> answer(const CatchUpRequest& request, const Replica& replica,
                                         std::uint32_t deadline_ms);

  /// Call it when nobody reads a snapshot.
  void release_snapshots() { serving_ = before_ = nullptr; }

  /// A copy of `replica`. Repeated calls in the same round share one copy, which is released with
  /// its last user.
  SharedSnapshot freeze(const Replica& replica);

 private:
  void begin_snapshot(SharedSnapshot newest);
  // True if the log has all updates from the requesting replica to ours.
  bool log_serves(const CatchUpRequest& request, const Replica& replica) const;
  std::vector<Bytes> chunk_of(const SnapshotRecord& snapshot, std::uint32_t chunk,
                              std::uint32_t skip, std::uint32_t bytes_max) const;

  RunId run_;
  std::deque<SharedUpdate> log_;
  SharedSnapshot serving_;                      // the snapshot that new readers get
  SharedSnapshot before_;                       // the previous one, for its current readers
  std::weak_ptr<const SnapshotRecord> newest_;  // last result of freeze()
};

/// The message for an update, both when it is published and for catching up.
Update message_of(const UpdateRecord& update, RunId run, std::uint32_t deadline_ms);

}  // namespace signet
