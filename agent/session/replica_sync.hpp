// A replica is *in step* if it has the parameters of the coordinator's open round. After a gap, the
// agent *catches up* with the missed updates or a snapshot. docs/architecture.md has the states.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "agent/session/catch_up.hpp"
#include "agent/session/link_pace.hpp"
#include "agent/session/session_outbox.hpp"
#include "core/wire/piece_size.hpp"

namespace signet {

enum class SyncState {
  NoReplica,
  InStep,
  Behind,          ///< a round has closed, and nothing has been requested
  FetchesUpdates,  ///< the coordinator may answer with a snapshot instead
  Wrong,           ///< only a snapshot helps, which has not been requested
  FetchesSnapshot,
};

/// Owns the agent's replica and keeps it in step with the coordinator. Updates arrive in order
/// with all other messages, so one that is missing is lost, and is requested at once.
///
/// Messages are only kept when they arrive. The replica changes in start(), forget(),
/// use_snapshot() and apply_next_update(), which must not be called while a gradient is computed.
class ReplicaSync {
 public:
  ReplicaSync(SessionOutbox& out, LinkPace& pace) : out_(out), pace_(pace) {}

  SyncState state() const;
  bool is_in_step() const { return state() == SyncState::InStep; }
  /// True while a request is open.
  bool is_fetching() const { return request_.has_value(); }
  /// Such a replica must not be used.
  bool is_wrong() const { return is_wrong_; }
  const std::optional<Replica>& replica() const { return replica_; }
  /// 0 before the first run has begun.
  RunId run() const { return run_; }
  /// The coordinator's, as far as it is known.
  RoundId open_round() const { return open_round_; }
  /// The number of times that the replica has differed from the coordinator's.
  std::uint64_t resyncs() const { return resyncs_; }
  /// Needs a replica.
  std::size_t update_bytes() const { return sign_bytes(replica_->signs_count()); }

  // Joining and leaving:
  void use_run(RunId run);
  /// For a run that has begun. `is_repeated`: it is not the first one since interrupt().
  void on_welcome(const Welcome& welcome, bool is_repeated);
  /// `initial` is x_0 of the job's seed, or the given model that `welcome` names.
  void start(std::vector<float> initial, FrozenPart frozen, const Welcome& welcome);
  /// The connection has ended. The replica and the first parts of a snapshot are kept.
  void interrupt();
  void forget();

  // What the coordinator says. Except for on_open_round(), these need a replica of run().
  /// `vote_sent`: when the agent sent its answer to that round. Returns true if the update is kept.
  bool on_update(Instant now, const Update& update, std::optional<Instant> vote_sent);
  /// Requests the next part if one is missing. Returns true if the snapshot is complete.
  bool on_snapshot(Instant now, const SnapshotChunk& chunk);
  void on_open_round(RoundId open);
  void on_final_round(RoundId final_round) { open_round_ = final_round; }
  /// Only a snapshot makes the replica usable again. A `difference` is counted and logged; it is
  /// empty if the replica is wrong for a harmless reason.
  void mark_wrong(const std::string& difference);

  // Between two gradients, in this order:
  /// Returns true if a complete snapshot has replaced the replica. `final_round` is that of a run
  /// that is over.
  bool use_snapshot(std::optional<RoundId> final_round);
  bool has_next_update() const { return !is_wrong_ && pending_.has(replica_->next_round()); }
  /// Needs has_next_update(). Returns none if the update shows that the replica is wrong.
  std::optional<PendingUpdates::Pending> apply_next_update();
  /// Requests what the replica still lacks, unless that is on its way.
  void catch_up(Instant now);

  // Waiting:
  Instant repeat_due() const { return request_ ? request_->repeat_at : kNever; }
  void repeat_if_due(Instant now);

 private:
  /// The last CatchUpRequest.
  struct Request {
    RoundId from, end;  // of the updates; the end is 0 if all were requested
    Duration repeat_wait;
    Instant progress_at;  // time of the request, or of the last part of its answer
    Instant repeat_at;

    /// The round after the last update that the answer can have.
    RoundId end_of_answer() const;
  };

  void request(Instant now, Duration repeat_wait);
  void request_again(Instant now);
  RoundId end_of_request() const;
  bool is_answered() const;
  bool lacks_only_later_rounds() const;
  void postpone_request(Instant now);
  void stop_fetching();
  bool was_requested(const Update& update) const;
  void answer_arrived(Instant now, std::size_t bytes);
  void published_arrived(Instant now, const Update& update, std::optional<Instant> vote_sent);

  SessionOutbox& out_;
  LinkPace& pace_;

  RunId run_;
  std::optional<Replica> replica_;
  bool is_wrong_ = false;
  RoundId open_round_;
  PendingUpdates pending_;
  std::uint64_t resyncs_ = 0;

  std::optional<Request> request_;
  std::optional<SnapshotAssembly> snapshot_;
  PieceSize piece_;  // of a snapshot
};

}  // namespace signet
