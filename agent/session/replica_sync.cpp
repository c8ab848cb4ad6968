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
// Factor for the frequency of heartbeats if they are the only way to learn that a round is closed.
constexpr int kBeatsWithoutBroadcast = 8;
constexpr Duration kBeatShortest = std::chrono::milliseconds(50);

}  // namespace

SyncState ReplicaSync::state() const {
  if (!replica_) return SyncState::NoReplica;
  if (is_wrong_) return request_ ? SyncState::FetchesSnapshot : SyncState::Wrong;
  if (replica_->next_round() == open_round_) return SyncState::InStep;
  if (!request_) return SyncState::AwaitsUpdate;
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
  update_port_ = welcome.update_port;
  out_.add(Subscribe{welcome.update_port});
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
  broadcast_.restart();
}

void ReplicaSync::forget() {
  replica_.reset();
  stop_fetching();
  pending_.clear();
}

// --- messages -------------------------------------------------------------------------------

bool ReplicaSync::on_update(Instant now, const Update& update, bool is_broadcast,
                            std::optional<Instant> vote_sent) {
  if (was_requested(update, is_broadcast)) {
    answer_arrived(now, update.signs.size() + update.ties.size());
  } else {
    broadcast_arrived(now, update, vote_sent);
  }
  open_round_ = std::max(open_round_, update.round.next());
  const RoundId next = replica_->next_round();
  if (update.round < next && !is_wrong_) return false;
  const Status kept = pending_.keep(update, replica_->signs_count());
  if (!kept) {
    out_.note(NoteLevel::Warning, "unusable update: " + kept.error().message);
    return false;
  }
  // Broadcasts arrive in order. A gap shows that an earlier one was lost.
  if (is_broadcast && update.round > next && !pending_.leads_to(update.round, next))
    stop_awaiting_update();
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

void ReplicaSync::on_open_round(Instant now, RoundId open) {
  if (open <= open_round_) return;
  open_round_ = open;
  await_update(now);
}

void ReplicaSync::on_final_round(Instant now, RoundId final_round, bool is_broadcast) {
  // Broadcast updates precede a broadcast goodbye, but may still follow one from the other
  // connection.
  if (!is_broadcast && final_round > open_round_) await_update(now);
  open_round_ = final_round;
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
  if (state() == SyncState::FetchesUpdates && is_rest_on_its_way()) {
    stop_fetching();
    await_update(now);
  }
  switch (state()) {
    case SyncState::InStep:
      stop_fetching();
      stop_awaiting_update();
      return;
    case SyncState::AwaitsUpdate:
      if (!broadcast_.waits(now)) request(now, kAskFirst);
      return;
    case SyncState::FetchesUpdates:
      if (is_answered()) request_again(now);
      return;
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
  if (!request_ && update_due() != kNever) note_missed_broadcast();
  stop_awaiting_update();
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

// Later updates were broadcast, and are here or on their way.
RoundId ReplicaSync::end_of_request() const {
  const RoundId from = replica_->next_round();
  if (is_wrong_) return {};
  // Later updates arrive after the answer.
  if (!has_update_port()) return pending_.first_after(from).value_or(RoundId{});
  if (!broadcast_.works()) return {};
  const RoundId end = std::min(open_round_, pending_.first_after(from).value_or(open_round_));
  return end > from ? end : RoundId{};
}

RoundId ReplicaSync::Request::end_of_answer() const {
  const RoundId batch{from.value + kCatchUpBatch};
  return end == RoundId{} ? batch : std::min(batch, end);
}

bool ReplicaSync::is_answered() const {
  return replica_->next_round() >= request_->end_of_answer();
}

/// True if all requested updates have arrived, and only those of later rounds are missing.
bool ReplicaSync::is_rest_on_its_way() const {
  const RoundId next = replica_->next_round();
  return request_->end != RoundId{} && next >= request_->end && !pending_.first_after(next);
}

// Waits long enough for an update or a part of a snapshot, as the answer may be either.
void ReplicaSync::postpone_request(Instant now) {
  const std::size_t snapshot = replica_->dimension() * sizeof(float);
  const std::size_t expected = std::max(update_bytes(), std::min(snapshot, kChunkBytes));
  request_->repeat_at =
      now + out_.jittered(std::max(request_->repeat_wait, pace_.patience(expected)));
}

void ReplicaSync::stop_fetching() {
  request_.reset();
  snapshot_.reset();
}

/// A single connection delivers both requested and published updates.
bool ReplicaSync::was_requested(const Update& update, bool is_broadcast) const {
  if (has_update_port()) return !is_broadcast;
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

// --- broadcasts -----------------------------------------------------------------------------

void ReplicaSync::broadcast_arrived(Instant now, const Update& update,
                                    std::optional<Instant> vote_sent) {
  const std::size_t bytes = update.signs.size() + update.ties.size();
  const bool was_requested_early = broadcast_.arrived(update.round);
  if (was_requested_early) pace_.was_hasty();
  if (vote_sent) pace_.bounded(bytes, now - *vote_sent);
  if (update_due() != kNever) broadcast_.expect_more(now, pace_.patience(bytes));
  // On a single connection, the answer arrives after all updates that were published before the
  // request. After kAskLongest it counts as lost.
  if (!has_update_port() && request_ && now < request_->progress_at + kAskLongest)
    postpone_request(now);
}

void ReplicaSync::await_update(Instant now) {
  if (!has_update_port()) return;  // updates arrive in order, so a missing one is lost
  if (replica_ && !request_ && !is_wrong_) broadcast_.expect(now, pace_.patience(update_bytes()));
}

void ReplicaSync::note_missed_broadcast() {
  const bool has_died = broadcast_.missed(replica_->next_round());
  if (!has_died) return;
  out_.note(NoteLevel::Warning,
            "training is slower, because this board receives no model updates from the "
            "coordinator's port " +
                std::to_string(update_port_) + "; open that port in the firewall");
}

Duration ReplicaSync::heartbeat_wait(Duration usual) const {
  if (!broadcast_.dead()) return usual;
  return std::min(usual, std::max(usual / kBeatsWithoutBroadcast, kBeatShortest));
}

}  // namespace signet
