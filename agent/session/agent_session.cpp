#include "agent/session/agent_session.hpp"

#include <algorithm>
#include <bit>
#include <utility>

#include "core/base/short_number.hpp"
#include "core/base/text.hpp"
#include "core/model/network.hpp"
#include "core/rules/table.hpp"
#include "core/wire/codec.hpp"

namespace signet {

namespace {

constexpr Duration kLedgerRetry = std::chrono::seconds(5);

}  // namespace

AgentSession::AgentSession(Identity identity, Instant now)
    : out_(mix(identity.jitter_seed, hash_text(identity.name))),
      joining_(out_, std::move(identity), now),
      last_heard_(now) {
  pace_.set_far(joining_.idle_pace().is_far());
}

void AgentSession::step(Instant now, const AgentEvent& event, AgentActions& actions) {
  if (ended()) return;
  out_.use(&actions);
  std::visit([this, now](const auto& e) { on(now, e); }, event);
  out_.use(nullptr);
}

Instant AgentSession::deadline() const {
  if (ended()) return kNever;
  if (!joining_.joined()) return joining_.next_hello();
  return std::min({next_heartbeat_, silent_at(), rest_until_, sync_.repeat_due()});
}

// --- events ---------------------------------------------------------------------------------

void AgentSession::on(Instant now, const Arrived& event) {
  last_heard_ = now;
  joining_.heard();
  const auto* welcome = std::get_if<Welcome>(&event.message);
  const auto* heartbeat = std::get_if<Heartbeat>(&event.message);
  if (welcome == nullptr || welcome->begun)
    allow_quiet(now, std::chrono::seconds(heartbeat != nullptr ? heartbeat->quiet_s : 0));
  std::visit([this, now](const auto& message) { on_message(now, message); }, event.message);
}

void AgentSession::on(Instant now, const Trained& event) {
  training_ = vote_.is_pause = false;
  rest_after_gradient(now);
  const Contribution& c = *event.contribution;
  SIGNET_CHECK(replica() && c.round == replica()->next_round(),
               "the replica waits for its training");
  if (c.retry) return advance(now);  // pauses where the allowance says so by now
  Vote vote;
  vote.run = run();
  vote.round = c.round;
  vote.digest = replica()->digest();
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
  if (c.round < sync_.open_round()) offer_late_vote(now);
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
    vote.history = c.history;
    note_skipped_steps(c);
    vote.signs = c.signs.signs.bytes();
    if (!c.signs.abstained.empty()) vote.abstained = c.signs.abstained.bytes();
  } else {
    fill_abstention(Abstention::NotFinite, public_trainer_problem({c.cause, c.reason}), vote);
    // A round can take a millisecond.
    if (std::has_single_bit(++not_finite_))
      out_.note(
          NoteLevel::Warning,
          "this board abstains from round " + std::to_string(c.round.value) + ": " + c.reason +
              (not_finite_ > 1 ? " (" + std::to_string(not_finite_) + " times in a row)" : ""));
  }
}

void AgentSession::note_skipped_steps(const Contribution& c) {
  if (c.skipped_steps == 0 || !std::has_single_bit(++short_rounds_)) return;
  out_.note(NoteLevel::Warning, "this board skipped " + counted(c.skipped_steps, "local step") +
                                    " of round " + std::to_string(c.round.value) + " (" +
                                    counted(short_rounds_, "such round") + " so far): " + c.reason);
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
  if (now >= next_heartbeat_) send_heartbeat(now);
  sync_.repeat_if_due(now);
  if (now >= rest_until_) {
    rest_until_ = kNever;
    reconsider(now);
  }
}

void AgentSession::send_heartbeat(Instant now) {
  const Activity activity = loading_ == Loading::UnderWay ? Activity::Loading
                            : sync_.is_fetching()         ? Activity::CatchingUp
                            : training_ || measures_end() ? Activity::Training
                                                          : Activity::Idle;
  Heartbeat heartbeat{run(),         replica() ? replica()->next_round() : RoundId{},
                      activity,      false,
                      board_.heat_c, board_.load};
  IdlePace& pace = joining_.idle_pace();
  const bool is_quiet = may_be_quiet_ && !download_.active() && !sync_.is_fetching() &&
                        pace.interval() > job_->round.heartbeat;
  quiet_ = is_quiet ? pace.speak(now) : Duration();
  if (is_quiet) heartbeat.quiet_s = pace.quiet_s();
  out_.send(heartbeat);
  next_heartbeat_ = now + (is_quiet ? quiet_ : out_.jittered(job_->round.heartbeat));
  download_.repeat_if_due(now);
}

/// A far board uses its idle pace while the coordinator's heartbeats allow that. Any other news of
/// the run ends it.
void AgentSession::allow_quiet(Instant now, Duration allowed) {
  IdlePace& pace = joining_.idle_pace();
  const bool may = joining_.joined() && pace.is_far() && allowed > Duration::zero();
  if (std::exchange(may_be_quiet_, may) == may) return;
  has_repeated_hello_ = false;
  if (may) return pace.begin(now, allowed);
  quiet_ = {};
  next_heartbeat_ = std::min(next_heartbeat_, now + job_->round.heartbeat);
}

void AgentSession::on(Instant /*now*/, const StopRequested& /*event*/) {
  if (joining_.joined()) return end_.stop(run(), replica());
  end_.exit(Ending::Stopped, "stopped");
}

// --- rounds ---------------------------------------------------------------------------------

void AgentSession::on_message(Instant now, const Update& update) {
  if (!begun_ || update.run != run()) return;
  round_deadline_ = std::chrono::milliseconds(update.deadline_ms);
  std::optional<Instant> vote_sent;
  if (vote_.round == update.round && vote_.sent != Instant{}) vote_sent = vote_.sent;
  const bool is_kept = sync_.on_update(now, update, vote_sent);
  if (is_kept) advance(now);
}

void AgentSession::on_message(Instant now, const SnapshotChunk& chunk) {
  if (!begun_ || chunk.run != run()) return;
  const bool is_complete = sync_.on_snapshot(now, chunk);
  if (is_complete) advance(now);
}

void AgentSession::advance(Instant now) {
  if (!begun_ || training_ || ended()) return;
  apply_pending(now);
  sync_.catch_up(now);
  if (!sync_.is_in_step()) return;
  slow_silences_ = 0;
  pass_on_normalisation();  // also if the board pauses, because its model file needs it
  if (end_.run_is_over()) return end_when_final(now);
  train_or_vote(now);
  measure_on();
}

void AgentSession::apply_pending(Instant now) {
  std::optional<RoundId> final_round;
  if (end_.run_is_over()) final_round = end_.final_round();
  const bool is_replaced = sync_.use_snapshot(final_round);
  if (is_replaced) vote_ = {};  // the vote was computed at other parameters
  if (is_replaced && replica()->next_round() == RoundId{0} &&
      external_parameters(job_->model) > 0) {
    const std::span<const float> start = replica()->parameters();
    out_.add(KeepStart{std::make_shared<const std::vector<float>>(start.begin(), start.end())});
  }
  while (sync_.has_next_update()) {
    auto applied = sync_.apply_next_update();
    if (applied) follow_update(now, *std::move(applied));
  }
}

/// Does what an update asks for at the parameters after its step.
void AgentSession::follow_update(Instant now, PendingUpdates::Pending update) {
  if (const VoteReceipt& receipt = update.terms.receipt; receipt.counted.contains(agent_)) {
    const RoundId round{replica()->next_round().value - 1};
    counted_ = std::make_shared<const CountedVote>(
        CountedVote{round, receipt.unit, receipt.worth, std::move(update.signs)});
  }
  // A coordinator that has restarted says them in its welcome only.
  if (update.terms != VoteTerms{}) terms_ = std::move(update.terms);
  if (update.merge)
    exchange_.begin(now, *replica(), allowance_.pace == Pace::Paused, out_.actions());
  if (update.measure && evaluates()) {
    holdout_.keep_best(update.best);
    holdout_.begin(*job_, run(), *replica());
  }
}

/// The learner must not be computing a gradient.
void AgentSession::pass_on_normalisation() {
  if (!std::exchange(normalised_, true)) out_.add(UseNormalisation{normalisation_, given_start_});
}

void AgentSession::train_or_vote(Instant now) {
  const RoundId round = replica()->next_round();
  if (vote_.round && *vote_.round == round) {
    if (vote_.sent == Instant{}) send_vote(now);
    return;
  }
  vote_ = {};
  // The last update seems to open another round. Its gradient would change the local layers or not,
  // depending on when the end of the run arrives. The local steps of a rotated vote would delay the
  // last evaluation.
  const bool may_not_train_ahead =
      has_local_layers(job_->model) || vote_rule_type(*job_).takes_steps;
  if (round.value >= job_->stop.rounds && may_not_train_ahead) return;
  if (rests(now)) return abstain_for_now(now, round);
  if (exchange_.lacks_constants()) return;
  training_ = true;
  training_since_ = now;
  out_.add(Train{round, terms_, agent_, run(), std::exchange(counted_, nullptr)});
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
                                    (!begun_ && heartbeat.activity != Activity::Waiting))) {
    // The coordinator also says this to a board that waits for its trainer, perhaps for weeks.
    if (!may_be_quiet_ || !std::exchange(has_repeated_hello_, true)) send_hello(now);
    return;
  }
  if (heartbeat.run != run() || !begun_) return;
  const bool behind = heartbeat.round > sync_.open_round();
  sync_.on_open_round(heartbeat.round);
  if (heartbeat.vote_received || heartbeat.round > vote_.round.value_or(RoundId{0}))
    unconfirmed_ = {};
  const bool vote_lost =
      vote_.round && *vote_.round == heartbeat.round && !heartbeat.vote_received &&
      now - vote_.sent > std::max(job_->round.heartbeat / 2, pace_.patience(sync_.update_bytes()));
  if (vote_lost) vote_.sent = Instant{};
  const bool lacks_rounds = sync_.is_fetching() || replica()->next_round() != sync_.open_round();
  if (behind || vote_lost || lacks_rounds) advance(now);
}

// --- the end --------------------------------------------------------------------------------

void AgentSession::on_message(Instant now, const Goodbye& goodbye) {
  if (goodbye.reason == GoodbyeReason::Finished) {
    if (goodbye.run != run() || !begun_) {
      // This agent was not part of the run, and is not needed any more.
      const bool idle =
          loading_ == Loading::Nothing || (joining_.joined() && loading_ == Loading::Done);
      if (idle && !replica() && !declined()) end_.decline(goodbye.run);
      return;
    }
    end_.announce(goodbye);
    holdout_.keep_best(goodbye.best);
    sync_.on_final_round(goodbye.round);
    // A gradient in progress is not needed any more, and does not require waiting.
    if (training_ && sync_.is_in_step()) return end_when_final(now);
    return advance(now);
  }
  if (goodbye.run == run() && joining_.joined())
    rejoin(now, "the coordinator left: " + goodbye.text);
}

void AgentSession::end_when_final(Instant now) {
  const bool equal = end_.is_final(*replica());
  if (!equal && end_.take_retry()) {
    // The replica belongs to a history that the coordinator lost in a power cut and repeated.
    sync_.mark_wrong("this board's model differs from the run's final model");
    return advance(now);
  }
  if (equal && begun_)
    exchange_.begin_final(now, *replica(), allowance_.pace == Pace::Paused, out_.actions());
  if (equal && (exchange_.is_open() || measures_final(now))) return;
  end_.confirm(*replica());
}

// --- helpers --------------------------------------------------------------------------------

template <typename T>
void AgentSession::on_message(Instant /*now*/, const T& /*message*/) {
  out_.note(NoteLevel::Debug, "unexpected message type from the coordinator");
}

std::string AgentSession::status_line() const {
  const std::string at_rest = allowance_.pace == Pace::Full ? "" : ", " + why_at_rest().text;
  if (const auto why = denial()) return why->text;
  if (joining_.waits_for_run()) return "waiting for a run" + at_rest;
  if (!joining_.joined() && declined()) return "declined the job: " + declined()->text;
  if (!joining_.joined()) return "looking for the coordinator" + at_rest;
  if (download_.active())
    return (exchange_.lacks_constants() ? "fetching the frozen part, "
                                        : "fetching the backbone, ") +
           download_.progress() + at_rest;
  if (loading_ == Loading::UnderWay) return "loading data" + at_rest;
  if (!begun_ || !replica()) return "waiting for the run to begin" + at_rest;
  std::string round = "round " + std::to_string(replica()->next_round().value);
  if (last_loss_) round += ", loss " + short_number(*last_loss_);
  if (epsilon_) round += ", epsilon " + short_number(*epsilon_);
  if (!private_problem_.empty()) return round + ": " + private_problem_;
  if (sync_.is_fetching())
    return round + ", catching up to " + std::to_string(sync_.open_round().value);
  if (vote_.is_pause && !training_) return round + ", abstained: " + why_at_rest().text;
  return round + (training_ ? ", training" : ", waiting for the update") + at_rest;
}

}  // namespace signet
