#include "agent/session/replica_sync.hpp"

#include <algorithm>
#include <span>
#include <utility>

#include "core/base/digest.hpp"
#include "core/wire/codec.hpp"

namespace signet {

namespace {

constexpr Duration kAskFirst = std::chrono::milliseconds(500);
constexpr Duration kAskLongest = std::chrono::seconds(10);
constexpr Duration kFirstPieceLongest = std::chrono::seconds(20);

}  // namespace

SyncState ReplicaSync::state() const {
  if (!replica_) return SyncState::NoReplica;
  if (is_wrong_) return request_ ? SyncState::FetchesSnapshot : SyncState::Wrong;
  if (replica_->next_round() == open_round_) return SyncState::InStep;
  if (!request_) return SyncState::Behind;
  return snapshot_ ? SyncState::FetchesSnapshot : SyncState::FetchesUpdates;
}

void ReplicaSync::mark_wrong(const std::string& difference) {
  is_wrong_ = true;
  if (difference.empty()) return;
  ++resyncs_;
  out_.note(NoteLevel::Warning, difference + "; fetching the coordinator's model");
}

// --- joining and leaving --------------------------------------------------------------------

void ReplicaSync::use_run(RunId run) {
  if (run != run_) is_wrong_ = false;
  run_ = run;
}

void ReplicaSync::on_welcome(const Welcome& welcome, bool is_repeated) {
  // A second welcome may be older than updates that have arrived since.
  open_round_ = is_repeated ? std::max(open_round_, welcome.round) : welcome.round;
}

void ReplicaSync::start(std::vector<float> initial, FrozenPart frozen, const Welcome& welcome) {
  // If the run began with a given model, the agent needs a snapshot, unless it holds that model.
  const bool is_given = welcome.digest != 0;
  const bool holds = is_given && welcome.digest == digest(std::span<const float>(initial));
  replica_.emplace(std::move(initial), holds ? welcome.round : RoundId{0}, std::move(frozen));
  if (is_given && !holds) mark_wrong("");
}

void ReplicaSync::interrupt() {
  request_.reset();
  // The coordinator may have lost these rounds. It continues only a snapshot that it still has.
  if (snapshot_ && snapshot_->complete()) snapshot_.reset();
  piece_.interrupted();
}

void ReplicaSync::forget() {
  replica_.reset();
  stop_fetching();
  pending_.clear();
}

// --- messages -------------------------------------------------------------------------------

bool ReplicaSync::on_update(Instant now, const Update& update, std::optional<Instant> vote_sent) {
  if (was_requested(update)) {
    answer_arrived(now, update.signs.size() + update.ties.size());
  } else {
    published_arrived(now, update, vote_sent);
  }
  open_round_ = std::max(open_round_, update.round.next());
  const RoundId next = replica_->next_round();
  if (update.round < next && !is_wrong_) return false;
  const Status kept = pending_.keep(update, replica_->signs_count());
  if (!kept) {
    out_.note(NoteLevel::Warning, "unusable update: " + kept.error().message);
    return false;
  }
  return true;
}

bool ReplicaSync::on_snapshot(Instant now, const SnapshotChunk& chunk) {
  if (!request_) return false;
  answer_arrived(now, chunk.data.size());
  if (!snapshot_) snapshot_.emplace(replica_->dimension(), replica_->frozen());
  const auto added = snapshot_->add(chunk);
  if (!added) {
    snapshot_.reset();
    out_.note(NoteLevel::Warning, added.error().message);
    return false;
  }
  if (!*added) return false;
  piece_.arrived(now);
  if (snapshot_->complete()) return true;
  request(now, kAskFirst);
  return false;
}

void ReplicaSync::on_open_round(RoundId open) {
  open_round_ = std::max(open_round_, open);
}

// --- between two gradients ------------------------------------------------------------------

bool ReplicaSync::use_snapshot(std::optional<RoundId> final_round) {
  if (!request_ || !snapshot_ || !snapshot_->complete()) return false;
  auto arrived = snapshot_->finish();
  const RoundId next = replica_->next_round(), requested_from = request_->from;
  stop_fetching();
  if (!arrived) {
    out_.note(NoteLevel::Warning, arrived.error().message);
    return false;
  }
  if (!is_wrong_ && arrived->next_round() == next && arrived->digest() == replica_->digest()) {
    // The coordinator has no later rounds: open_round_ was from before a restart that lost rounds.
    // If the run is over, this is only a late answer.
    open_round_ = final_round.value_or(next);
    return false;
  }
  // If a snapshot that is not newer answers our request, our replica belongs to a lost history.
  const bool is_needed = is_wrong_ || arrived->next_round() > next || requested_from == next;
  if (!is_needed) return false;
  replica_ = std::move(*arrived);
  is_wrong_ = false;
  pending_.drop_before(replica_->next_round());
  open_round_ = std::max(open_round_, replica_->next_round());
  out_.note(NoteLevel::Info,
            "caught up by snapshot at round " + std::to_string(replica_->next_round().value));
  return true;
}

std::optional<PendingUpdates::Pending> ReplicaSync::apply_next_update() {
  auto update = pending_.take(replica_->next_round());
  SIGNET_CHECK(update, "the caller has asked has_next_update()");
  if (update->digest != replica_->digest()) {
    mark_wrong("this board's copy of the shared model differs at round " +
               std::to_string(replica_->next_round().value));
    return std::nullopt;
  }
  replica_->apply(update->rate, update->signs, update->ties);
  return update;
}

void ReplicaSync::catch_up(Instant now) {
  // The replica is ahead of the coordinator, which lost rounds in a power cut.
  if (replica_->next_round() > open_round_) {
    mark_wrong("");
    pending_.clear();
  }
  if (state() == SyncState::FetchesUpdates && lacks_only_later_rounds()) stop_fetching();
  switch (state()) {
    case SyncState::InStep: return stop_fetching();
    case SyncState::FetchesUpdates:
      if (is_answered()) request_again(now);
      return;
    case SyncState::Behind:
    case SyncState::Wrong: return request(now, kAskFirst);
    case SyncState::FetchesSnapshot:
    case SyncState::NoReplica: return;
  }
}

// --- requests -------------------------------------------------------------------------------

void ReplicaSync::repeat_if_due(Instant now) {
  if (request_ && now >= request_->repeat_at) request_again(now);
}

/// Waits longer each time, as long as the replica stays in its round.
void ReplicaSync::request_again(Instant now) {
  const bool is_stuck = request_->from == replica_->next_round();
  request(now, is_stuck ? next_wait(request_->repeat_wait, kAskLongest) : kAskFirst);
}

void ReplicaSync::request(Instant now, Duration repeat_wait) {
  CatchUpRequest message{run_, !is_wrong_, replica_->next_round(), replica_->digest(), {}, 0};
  if (snapshot_) snapshot_->continue_with(message);
  if (!message.continues_snapshot()) message.end_round = end_of_request();
  message.bytes_max = piece_.bytes();
  if (message.continues_snapshot() || is_wrong_) piece_.requested(now);
  out_.send(message);
  request_ = Request{.from = message.next_round,
                     .end = message.end_round,
                     .repeat_wait = repeat_wait,
                     .progress_at = now,
                     .repeat_at = kNever};
  postpone_request(now);
}

// Later updates were published, and are here or arrive after the answer.
RoundId ReplicaSync::end_of_request() const {
  if (is_wrong_) return {};
  return pending_.first_after(replica_->next_round()).value_or(RoundId{});
}

RoundId ReplicaSync::Request::end_of_answer() const {
  const RoundId batch{from.value + kCatchUpBatch};
  return end == RoundId{} ? batch : std::min(batch, end);
}

bool ReplicaSync::is_answered() const {
  return replica_->next_round() >= request_->end_of_answer();
}

/// True if all requested updates have arrived, and only those of later rounds are missing.
bool ReplicaSync::lacks_only_later_rounds() const {
  const RoundId next = replica_->next_round();
  return request_->end != RoundId{} && next >= request_->end && !pending_.first_after(next);
}

// Waits long enough for an update or a part of a snapshot, as the answer may be either.
void ReplicaSync::postpone_request(Instant now) {
  const std::size_t snapshot = replica_->dimension() * sizeof(float);
  const std::size_t expected = std::max(update_bytes(), std::min(snapshot, kChunkBytes));
  Duration wait = std::max(request_->repeat_wait, pace_.patience(expected));
  // The link's pace is not known yet when a board fetches its starting model.
  if (is_wrong_ && replica_->next_round() == RoundId{0}) wait = std::max(wait, kFirstPieceLongest);
  request_->repeat_at = now + out_.jittered(wait);
}

void ReplicaSync::stop_fetching() {
  request_.reset();
  snapshot_.reset();
}

/// Requested and published updates look alike.
bool ReplicaSync::was_requested(const Update& update) const {
  return request_ && update.round >= request_->from && update.round < request_->end_of_answer();
}

/// A part of the answer has arrived, so the rest is on its way.
void ReplicaSync::answer_arrived(Instant now, std::size_t bytes) {
  if (!request_) return;
  pace_.measured(bytes, now - request_->progress_at);
  request_->progress_at = now;
  request_->repeat_wait = kAskFirst;
  postpone_request(now);
}

void ReplicaSync::published_arrived(Instant now, const Update& update,
                                    std::optional<Instant> vote_sent) {
  if (vote_sent) pace_.bounded(update.signs.size() + update.ties.size(), now - *vote_sent);
  // The answer arrives after all updates that were published before the request. After kAskLongest
  // it counts as lost.
  if (request_ && now < request_->progress_at + kAskLongest) postpone_request(now);
}

}  // namespace signet
