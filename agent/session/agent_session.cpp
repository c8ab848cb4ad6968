#include "agent/session/agent_session.hpp"

#include <algorithm>
#include <bit>
#include <utility>

#include "core/base/short_number.hpp"
#include "core/model/network.hpp"
#include "core/wire/codec.hpp"

namespace signet {

namespace {

constexpr Duration kAskFirst = std::chrono::milliseconds(500);
constexpr Duration kAskLongest = std::chrono::seconds(10);
// Factor for the frequency of heartbeats if they are the only way to learn that a round is closed.
constexpr int kBeatsWithoutBroadcast = 8;
constexpr Duration kLedgerRetry = std::chrono::seconds(5);
constexpr Duration kBeatShortest = std::chrono::milliseconds(50);

}  // namespace

AgentSession::AgentSession(Identity identity, Instant now)
    : out_(mix(identity.jitter_seed, hash_text(identity.name))),
      joining_(out_, std::move(identity), now),
      last_heard_(now) {}

void AgentSession::step(Instant now, const AgentEvent& event, AgentActions& actions) {
  if (ended()) return;
  out_.use(&actions);
  std::visit([this, now](const auto& e) { on(now, e); }, event);
  out_.use(nullptr);
}

Instant AgentSession::deadline() const {
  if (ended()) return kNever;
  if (!joining_.joined()) return joining_.next_hello();
  Instant next = std::min({next_heartbeat_, silent_at(), rest_until_});
  if (catch_up_.active) next = std::min(next, catch_up_.repeat_at);
  if (begun_ && !training_) next = std::min(next, broadcast_.due());
  return next;
}

// --- events ---------------------------------------------------------------------------------

void AgentSession::on(Instant now, const Arrived& event) {
  // Broadcasts have a separate connection, and do not show that our votes arrive.
  if (!event.broadcast) {
    last_heard_ = now;
    joining_.heard();
  }
  by_broadcast_ = event.broadcast;
  std::visit([this, now](const auto& message) { on_message(now, message); }, event.message);
}

void AgentSession::on(Instant now, const Trained& event) {
  training_ = vote_.is_pause = false;
  rest_after_gradient(now);
  const Contribution& c = *event.contribution;
  SIGNET_CHECK(replica_ && c.round == replica_->next_round(), "the replica waits for its training");
  if (c.retry) return advance(now);  // pauses where the allowance says so by now
  Vote vote;
  vote.run = run_;
  vote.round = c.round;
  vote.digest = replica_->digest();
  vote.remembers = vote.carries = true;
  if (job_->privacy.enabled()) {
    fill_private_vote(c, vote);
    note_private_vote(now, c, vote.abstention == Abstention::Paused);
  } else {
    fill_vote(c, vote);
  }
  vote_.frames = std::make_shared<const std::vector<Bytes>>(encode(vote));
  vote_.round = c.round;
  trained_until_ = c.round.next();
  vote_.sent = Instant{};
  if (c.round < open_round_) offer_late_vote(now);
  advance(now);
}

/// A vote whose round has closed during the training does not count. But the coordinator waits for
/// this board again only after a vote that would have met the deadline, so one is sent now and
/// then.
void AgentSession::offer_late_vote(Instant now) {
  if (!begun_ || end_.run_is_over() || now < next_late_vote_ ||
      now - training_since_ >= round_deadline_)
    return;
  next_late_vote_ = now + 2 * round_deadline_;
  out_.add(Send{vote_.frames});
}

void AgentSession::note_private_vote(Instant now, const Contribution& c, bool retries) {
  if (c.finite && c.samples > 0) last_loss_ = c.loss;
  epsilon_ = c.epsilon;
  vote_.is_pause = retries;
  if (retries) rest_until_ = now + kLedgerRetry;
  // The last update comes before the end of the run is announced, and seems to open another round.
  if (c.round.value >= job_->stop.rounds) return;
  if (std::exchange(private_problem_, c.reason) == c.reason || c.reason.empty()) return;
  out_.note(NoteLevel::Warning, (c.finite ? "some samples cannot be read, and are left out: "
                                          : "this board abstains: ") +
                                    c.reason);
}

void AgentSession::fill_vote(const Contribution& c, Vote& vote) {
  vote.samples = static_cast<std::uint32_t>(c.samples);
  if (c.finite) {
    last_loss_ = c.loss;
    not_finite_ = 0;
    if (uses_estimates(*job_)) {
      vote.local = static_cast<float>(c.local);
      vote.cross = static_cast<float>(c.cross);
    }
    vote.loss = static_cast<float>(c.loss);
    if (c.curvature) vote.curvature = static_cast<float>(*c.curvature);
    if (c.trainer_curvature) vote.trainer_curvature = static_cast<float>(*c.trainer_curvature);
    vote.agreement = c.agreement;
    vote.overflows = c.overflows;
    vote.pattern = c.pattern;
    vote.signs = c.signs.signs.bytes();
    if (!c.signs.abstained.empty()) vote.abstained = c.signs.abstained.bytes();
  } else {
    vote.abstention = Abstention::NotFinite;
    vote.reason = public_trainer_problem({c.cause, c.reason});
    // A round can take a millisecond.
    if (std::has_single_bit(++not_finite_))
      out_.note(
          NoteLevel::Warning,
          "this board abstains from round " + std::to_string(c.round.value) + ": " + c.reason +
              (not_finite_ > 1 ? " (" + std::to_string(not_finite_) + " times in a row)" : ""));
  }
}

void AgentSession::on(Instant now, const TimePassed& /*event*/) {
  if (!joining_.joined()) {
    if (now >= joining_.next_hello() && !joining_.send_idle_heartbeat(now)) send_hello(now);
    return;
  }
  const bool silent = now >= silent_at();
  if (exchange_.expire(now, silent) || holdout_.expire(now)) end_if_final(now);
  if (ended()) return;
  if (silent) return rejoin_after_silence(now);
  if (now >= next_heartbeat_) {
    const Activity activity = loading_ == Loading::UnderWay ? Activity::Loading
                              : catch_up_.active            ? Activity::CatchingUp
                              : training_ || measures_end() ? Activity::Training
                                                            : Activity::Idle;
    out_.send(Heartbeat{run_, replica_ ? replica_->next_round() : RoundId{}, activity, false,
                        board_.heat_c, board_.load});
    next_heartbeat_ = now + out_.jittered(heartbeat_wait());
    download_.repeat_if_due(now);
  }
  if (catch_up_.active && now >= catch_up_.repeat_at) request_catch_up(now, true);
  if (begun_ && !training_ && now >= broadcast_.due()) advance(now);
  if (now >= rest_until_) {
    rest_until_ = kNever;
    reconsider(now);
  }
}

void AgentSession::on(Instant /*now*/, const StopRequested& /*event*/) {
  if (joining_.joined()) return end_.stop(run_, replica_);
  end_.exit(Ending::Stopped, "stopped");
}

// --- rounds ---------------------------------------------------------------------------------

void AgentSession::on_message(Instant now, const Update& update) {
  if (!begun_ || update.run != run_ || !replica_) return;
  if (was_requested(update)) {
    transfer_arrived(now, update.signs.size() + update.ties.size());
  } else {
    broadcast_arrived(now, update);
  }
  round_deadline_ = std::chrono::milliseconds(update.deadline_ms);
  open_round_ = std::max(open_round_, update.round.next());
  if (update.round < replica_->next_round() && !replica_bad_) return;
  if (auto kept = pending_.keep(update, replica_->signs_count()); !kept)
    return out_.note(NoteLevel::Warning, "unusable update: " + kept.error().message);
  // Broadcasts arrive in order. A gap shows that an earlier one was lost.
  if (by_broadcast_ && update.round > replica_->next_round() &&
      !pending_.leads_to(update.round, replica_->next_round()))
    broadcast_.settle();
  advance(now);
}

void AgentSession::advance(Instant now) {
  if (!begun_ || training_ || ended() || !replica_) return;
  apply_pending(now);
  if (replica_bad_ || replica_->next_round() != open_round_) {
    // The replica is ahead of the coordinator, which lost rounds in a power cut: only a snapshot
    // helps.
    if (replica_->next_round() > open_round_) {
      replica_bad_ = true;
      pending_.clear();
    }
    const bool answered = answered_in_full();
    // Updates of rounds that were closed after the request are already on their way.
    if (answered && catch_up_.requested_end != RoundId{} &&
        replica_->next_round() >= catch_up_.requested_end &&
        !pending_.first_after(replica_->next_round())) {
      catch_up_ = {};
      wait_for_broadcast(now);
    }
    if (!catch_up_.active && !replica_bad_ && broadcast_.waits(now)) return;
    if (!catch_up_.active || answered) request_catch_up(now, true);
    return;
  }
  catch_up_ = {};
  slow_silences_ = 0;
  broadcast_.settle();
  pass_on_normalisation();  // also if the board pauses, because its model file needs it
  if (end_.run_is_over()) return end_when_final(now);
  train_or_vote(now);
  measure_on();
}

void AgentSession::apply_pending(Instant now) {
  if (catch_up_.assembly && catch_up_.assembly->complete()) {
    auto replica = catch_up_.assembly->finish();
    const RoundId requested_from = std::exchange(catch_up_, {}).requested_from;
    if (!replica) {
      out_.note(NoteLevel::Warning, replica.error().message);
    } else if (!replica_bad_ && replica->next_round() == replica_->next_round() &&
               replica->digest() == replica_->digest()) {
      // The coordinator has no later rounds: open_round_ was from before a restart that lost
      // rounds. If the run is over, this is only a late answer.
      open_round_ = end_.run_is_over() ? end_.final_round() : replica_->next_round();
    } else if (replica_bad_ || replica->next_round() > replica_->next_round() ||
               requested_from == replica_->next_round()) {
      // Also a snapshot that is not newer: it answers our request, so our replica belongs to a lost
      // history.
      replica_ = std::move(*replica);
      replica_bad_ = false;
      vote_ = {};  // the vote was computed at other parameters
      open_round_ = std::max(open_round_, replica_->next_round());
      out_.note(NoteLevel::Info,
                "caught up by snapshot at round " + std::to_string(replica_->next_round().value));
    }
  }
  if (replica_bad_) return;
  pending_.drop_before(replica_->next_round());
  while (auto update = pending_.take(replica_->next_round())) {
    if (replica_->digest() == update->digest) {
      replica_->apply(update->rate, update->signs, update->ties);
      // A coordinator that has restarted says them in its welcome only.
      if (update->terms != VoteTerms{}) terms_ = std::move(update->terms);
      if (update->merge)
        exchange_.begin(now, *replica_, allowance_.pace == Pace::Paused, out_.actions());
      if (update->measure && evaluates()) {
        holdout_.keep_best(update->best);
        holdout_.begin(*job_, run_, *replica_);
      }
      continue;
    }
    replica_bad_ = true;
    ++resyncs_;
    out_.note(NoteLevel::Warning, "this board's copy of the shared model differs at round " +
                                      std::to_string(replica_->next_round().value) +
                                      "; fetching the coordinator's model");
    return;
  }
}

/// The learner must not be computing a gradient.
void AgentSession::pass_on_normalisation() {
  if (!std::exchange(normalised_, true)) out_.add(UseNormalisation{normalisation_, given_start_});
}

void AgentSession::train_or_vote(Instant now) {
  const RoundId round = replica_->next_round();
  if (vote_.round && *vote_.round == round) {
    if (vote_.sent == Instant{}) send_vote(now);
    return;
  }
  vote_ = {};
  // The last update seems to open another round. Its gradient would change the local layers or not,
  // depending on when the end of the run arrives.
  if (round.value >= job_->stop.rounds && has_local_layers(job_->model)) return;
  if (rests(now)) return abstain_for_now(now, round);
  training_ = true;
  training_since_ = now;
  out_.add(Train{round, terms_, agent_, run_});
}

void AgentSession::send_vote(Instant now) {
  vote_.sent = now;
  unconfirmed_.bytes = 0;
  if (!vote_.is_pause) {
    ++votes_;
    for (const auto& frame : *vote_.frames) unconfirmed_.bytes += frame.size();
  }
  out_.add(Send{vote_.frames});
}

void AgentSession::on_message(Instant now, const Heartbeat& heartbeat) {
  if (joining_.is_idle()) return hello_again(now);  // the coordinator has a run after all
  if (!joining_.joined()) return;
  // Our ready hello, or the welcome to a run that has begun, was lost or could not be processed.
  if (loading_ == Loading::Done && (heartbeat.activity == Activity::Loading ||
                                    (!begun_ && heartbeat.activity != Activity::Waiting)))
    return send_hello(now);
  if (heartbeat.run != run_ || !begun_) return;
  const bool behind = heartbeat.round > open_round_;
  round_closed(now, heartbeat.round);
  if (heartbeat.vote_received || heartbeat.round > vote_.round.value_or(RoundId{0}))
    unconfirmed_ = {};
  const bool vote_lost =
      vote_.round && *vote_.round == heartbeat.round && !heartbeat.vote_received &&
      now - vote_.sent > std::max(job_->round.heartbeat / 2, pace_.patience(update_bytes()));
  if (vote_lost) vote_.sent = Instant{};
  if (behind || vote_lost || catch_up_.active ||
      (replica_ && replica_->next_round() != open_round_))
    advance(now);
}

// --- catching up ----------------------------------------------------------------------------

void AgentSession::request_catch_up(Instant now, bool anew) {
  catch_up_.repeat_wait =
      catch_up_.active && anew && catch_up_.requested_from == replica_->next_round()
          ? next_wait(catch_up_.repeat_wait, kAskLongest)
          : kAskFirst;
  if (!catch_up_.active && broadcast_.due() != kNever && broadcast_.missed(replica_->next_round()))
    out_.note(NoteLevel::Warning,
              "training is slower, because this board receives no model updates from the "
              "coordinator's port " +
                  std::to_string(update_port_) + "; open that port in the firewall");
  broadcast_.settle();
  catch_up_.active = true;
  catch_up_.requested_from = replica_->next_round();
  CatchUpRequest request{run_, !replica_bad_, replica_->next_round(), replica_->digest(), {}, 0};
  if (catch_up_.assembly) catch_up_.assembly->continue_with(request);
  if (!request.continues_snapshot()) request.end_round = end_of_request();
  request.bytes_max = piece_.bytes();
  if (request.continues_snapshot() || replica_bad_) piece_.requested(now);
  catch_up_.requested_end = request.end_round;
  out_.send(request);
  catch_up_.progress_at = now;
  postpone_request(now);
}

// Later updates were broadcast, and are here or on their way.
RoundId AgentSession::end_of_request() const {
  const RoundId from = replica_->next_round();
  if (replica_bad_) return {};
  // Later updates arrive after the answer.
  if (update_port_ == 0) return pending_.first_after(from).value_or(RoundId{});
  if (!broadcast_.works()) return {};
  const RoundId end = std::min(open_round_, pending_.first_after(from).value_or(open_round_));
  return end > from ? end : RoundId{};
}

/// True if all updates that the last request can return have arrived.
bool AgentSession::answered_in_full() const {
  if (!catch_up_.active || catch_up_.assembly || replica_bad_) return false;
  const RoundId batch{catch_up_.requested_from.value + kCatchUpBatch};
  return replica_->next_round() >=
         (catch_up_.requested_end == RoundId{} ? batch : std::min(batch, catch_up_.requested_end));
}

// Waits long enough for an update or a part of a snapshot, as the answer may be either.
void AgentSession::postpone_request(Instant now) {
  const std::size_t snapshot = replica_->dimension() * sizeof(float);
  const std::size_t expected = std::max(update_bytes(), std::min(snapshot, kChunkBytes));
  catch_up_.repeat_at =
      now + out_.jittered(std::max(catch_up_.repeat_wait, pace_.patience(expected)));
}

/// A part of the answer has arrived, so the rest is on its way.
void AgentSession::transfer_arrived(Instant now, std::size_t bytes) {
  if (!catch_up_.active) return;
  pace_.measured(bytes, now - std::exchange(catch_up_.progress_at, now));
  catch_up_.repeat_wait = kAskFirst;
  postpone_request(now);
}

/// A single connection delivers both requested and published updates.
bool AgentSession::was_requested(const Update& update) const {
  if (update_port_ != 0) return !by_broadcast_;
  const RoundId batch{catch_up_.requested_from.value + kCatchUpBatch};
  const RoundId end =
      catch_up_.requested_end == RoundId{} ? batch : std::min(batch, catch_up_.requested_end);
  return catch_up_.active && update.round >= catch_up_.requested_from && update.round < end;
}

void AgentSession::broadcast_arrived(Instant now, const Update& update) {
  const std::size_t bytes = update.signs.size() + update.ties.size();
  if (broadcast_.arrived(update.round)) pace_.was_hasty();
  if (vote_.round && *vote_.round == update.round && vote_.sent != Instant{})
    pace_.bounded(bytes, now - vote_.sent);
  if (broadcast_.due() != kNever) broadcast_.expect_more(now, pace_.patience(bytes));
  // On a single connection, the answer arrives after all updates that were published before the
  // request. After kAskLongest it counts as lost.
  if (update_port_ == 0 && catch_up_.active && now < catch_up_.progress_at + kAskLongest)
    postpone_request(now);
}

void AgentSession::round_closed(Instant now, RoundId open) {
  if (open <= open_round_) return;
  open_round_ = open;
  wait_for_broadcast(now);
}

void AgentSession::wait_for_broadcast(Instant now) {
  if (update_port_ == 0) return;  // updates arrive in order, so a missing one is lost
  if (replica_ && !catch_up_.active && !replica_bad_)
    broadcast_.expect(now, pace_.patience(update_bytes()));
}

Duration AgentSession::heartbeat_wait() const {
  const Duration usual = job_->round.heartbeat;
  if (!broadcast_.dead()) return usual;
  return std::min(usual, std::max(usual / kBeatsWithoutBroadcast, kBeatShortest));
}

void AgentSession::on_message(Instant now, const SnapshotChunk& chunk) {
  if (!begun_ || chunk.run != run_ || !catch_up_.active || !replica_) return;
  transfer_arrived(now, chunk.data.size());
  if (!catch_up_.assembly) catch_up_.assembly.emplace(replica_->dimension(), replica_->frozen());
  const auto added = catch_up_.assembly->add(chunk);
  if (!added) {
    catch_up_.assembly.reset();
    return out_.note(NoteLevel::Warning, added.error().message);
  }
  if (!*added) return;
  piece_.arrived(now);
  if (catch_up_.assembly->complete()) return advance(now);
  request_catch_up(now, false);
}

// --- the end --------------------------------------------------------------------------------

void AgentSession::on_message(Instant now, const Goodbye& goodbye) {
  if (goodbye.reason == GoodbyeReason::Finished) {
    if (goodbye.run != run_ || !begun_) {
      // This agent was not part of the run, and is not needed any more.
      const bool idle =
          loading_ == Loading::Nothing || (joining_.joined() && loading_ == Loading::Done);
      if (idle && !replica_ && !declined()) end_.decline(goodbye.run);
      return;
    }
    end_.announce(goodbye);
    holdout_.keep_best(goodbye.best);
    // Broadcast updates precede a broadcast goodbye, but may still follow one from the other
    // connection.
    if (!by_broadcast_ && goodbye.round > open_round_) wait_for_broadcast(now);
    open_round_ = goodbye.round;
    // A gradient in progress is not needed any more, and does not require waiting.
    if (training_ && replica_->next_round() == open_round_ && !replica_bad_)
      return end_when_final(now);
    return advance(now);
  }
  if (goodbye.run == run_ && joining_.joined())
    rejoin(now, "the coordinator left: " + goodbye.text);
}

void AgentSession::end_when_final(Instant now) {
  const bool equal = end_.is_final(*replica_);
  if (!equal && end_.take_retry()) {
    // The replica belongs to a history that the coordinator lost in a power cut and repeated.
    replica_bad_ = true;
    ++resyncs_;
    out_.note(
        NoteLevel::Warning,
        "this board's model differs from the run's final model; fetching the coordinator's model");
    return advance(now);
  }
  if (equal && begun_)
    exchange_.begin_final(now, *replica_, allowance_.pace == Pace::Paused, out_.actions());
  if (equal && (exchange_.is_open() || measures_final(now))) return;
  end_.confirm(*replica_);
}

// --- helpers --------------------------------------------------------------------------------

template <typename T>
void AgentSession::on_message(Instant /*now*/, const T& /*message*/) {
  out_.note(NoteLevel::Debug, "unexpected message type from the coordinator");
}

std::string AgentSession::status_line() const {
  const std::string at_rest = allowance_.pace == Pace::Full ? "" : ", " + why_at_rest();
  if (joining_.waits_for_run()) return "waiting for a run" + at_rest;
  if (!joining_.joined() && declined()) return "declined the job: " + declined()->text;
  if (!joining_.joined()) return "looking for the coordinator" + at_rest;
  if (download_.active()) return "fetching the backbone, " + download_.progress() + at_rest;
  if (loading_ == Loading::UnderWay) return "loading data" + at_rest;
  if (!begun_ || !replica_) return "waiting for the run to begin" + at_rest;
  std::string round = "round " + std::to_string(replica_->next_round().value);
  if (last_loss_) round += ", loss " + short_number(*last_loss_);
  if (epsilon_) round += ", epsilon " + short_number(*epsilon_);
  if (!private_problem_.empty()) return round + ": " + private_problem_;
  if (catch_up_.active) return round + ", catching up to " + std::to_string(open_round_.value);
  if (vote_.is_pause && !training_) return round + ", abstained: " + why_at_rest();
  return round + (training_ ? ", training" : ", waiting for the update") + at_rest;
}

}  // namespace signet
