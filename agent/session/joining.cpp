#include "agent/session/joining.hpp"

#include <algorithm>
#include <bit>

#include "core/base/far_timers.hpp"

namespace signet {

namespace {

constexpr Duration kHelloLongest = std::chrono::seconds(30);
// The wait for an answer grows, because a large welcome takes minutes on a slow link.
constexpr Duration kAnswerLongest = std::chrono::minutes(15);
// A hello follows after this number, because only its answer shows that the coordinator does not
// hang. A far board asks once a day.
constexpr unsigned kIdleHeartbeatsMax = 31;
constexpr Duration kFarHelloEvery = std::chrono::days(1);
// An agent gives up if its name is taken, after this number of refusals and this time. The
// coordinator releases the name of a dead session earlier, and repeated messages or a network
// outage must not shorten the time.
constexpr unsigned kNameTakenMax = 12;
constexpr Duration kNameTakenFor = std::chrono::minutes(1);
// The same for a rejected key, which the coordinator may be about to accept. A far board pauses for
// minutes after each denial.
constexpr unsigned kDeniedMax = 4, kFarDeniedMax = 2;
constexpr Duration kDeniedFor = std::chrono::minutes(1);

}  // namespace

Status Joining::announce(const Job& job, const DataSummary& summary, Hello& hello) {
  change(State::Welcomed, State::Announced);
  return disclosure_.fill(job, summary, hello);
}

void Joining::send_hello(Instant now, Hello hello) {
  hello.name = identity_.name;
  hello.software = identity_.software;
  hello.takes_models = identity_.takes_models;
  hello.far = idle_pace_.is_far();
  hello.job_digests = identity_.jobs->digests();
  hello.has_offers = has_offers_;
  // A relay may keep a connection open that no longer leads anywhere.
  if (!joined() && now >= leaves_at_) {
    out_.add(Reconnect{});
    leaves_at_ = kNever;
    answer_wait_ = next_wait(answer_wait_, kAnswerLongest);
  }
  leaves_at_ = std::min(leaves_at_, now + answer_wait_);
  out_.send(hello);
  idle_heartbeats_ = 0;
  retry_at_ = kNever;
  const bool answered = !std::exchange(hello_open_, true);
  if (!answered) change(State::NoRun, State::Asking);
  warn_if_overdue(answered && !waiting_reason_.empty());
  postpone_hello(now);
  hello_wait_ = next_wait(hello_wait_, kHelloLongest);
}

void Joining::warn_if_overdue(bool refused) {
  const Duration patience = (idle_pace_.is_far() ? 2 : 10) * kHelloFirst;
  const bool is_overdue = state_ == State::Asking && hello_wait_ > patience;
  const bool has_same_reason = std::exchange(overdue_reason_, waiting_reason_) == waiting_reason_;
  if (!is_overdue || !has_same_reason) overdue_hellos_ = 0;
  // The coordinator may be a laptop that is off for days, so only powers of two are logged.
  if (!is_overdue || !std::has_single_bit(++overdue_hellos_)) return;
  std::string text =
      refused ? "the coordinator does not admit this board" : "no answer from the coordinator";
  if (!waiting_reason_.empty()) text += " (" + waiting_reason_ + ")";
  const bool pauses = !refused && idle_pace_.is_far();
  text += pauses ? "; trying again within " : "; trying again in about ";
  text += std::to_string(static_cast<int>(seconds(pauses ? kFarPauseMax : hello_wait_))) + " s";
  out_.note(NoteLevel::Warning, std::move(text));
}

/// TCP loses nothing, and each new connection gets a hello at once. A far board therefore waits
/// long enough for an answer over any link, and then longer and longer.
void Joining::postpone_hello(Instant now) {
  const Duration far_wait = std::min(hello_wait_ * (kConnectMax / kHelloFirst), kFarHeartbeat);
  next_hello_ = now + out_.jittered(idle_pace_.is_far() ? far_wait : hello_wait_);
}

void Joining::connect(Instant now, bool is_far) {
  idle_pace_.lose_connection(now);
  idle_pace_.set_far(is_far);
  leaves_at_ = kNever;
  change(State::Denied, State::Asking);
}

const std::string* Joining::job_of(const Welcome& welcome) {
  const std::string* known = identity_.jobs->find(welcome.job_digest);
  if (welcome.job_digest != 0 && known == nullptr) return nullptr;
  const std::string text = known != nullptr ? *known : welcome.job;
  identity_.jobs->add(text);
  return identity_.jobs->find(job_digest(text));
}

bool Joining::accept(const Welcome& welcome) {
  disclosure_ = Disclosure(welcome);
  if (joined()) return false;
  state_ = State::Welcomed;
  hello_wait_ = kHelloFirst;
  name_taken_ = denied_ = {};
  return true;
}

void Joining::leave() {
  if (joined()) state_ = State::Asking;
  hello_wait_ = kHelloFirst;
}

void Joining::reconnect(const std::string& why) {
  out_.note(NoteLevel::Warning, why + "; joining again");
  waiting_reason_ = why;
  out_.add(Reconnect{});
}

void Joining::stay_out(Instant now, DeclinedJob& declined) {
  change(State::NoRun, State::Asking);
  hello_open_ = false;
  waiting_reason_.clear();
  if (!idle_pace_.is_far()) {
    next_hello_ = now + out_.jittered(declined.take_hello_wait());
    return;
  }
  idle_pace_.begin(now, kFarHeartbeat);
  retry_at_ = declined.take_quiet_retry(now);
  next_hello_ = std::min(retry_at_, now + IdlePace::kNear);
}

void Joining::wait_for_run(Instant now, Duration silence_allowed) {
  // A repeated answer must not postpone the heartbeat.
  if (joined() || (waits_for_run() && is_idle())) return;
  retry_at_ = kNever;
  idle_pace_.begin(now, silence_allowed);
  // The first heartbeat follows soon: the refusal may have been the late answer to a vote.
  if (waits_for_run()) next_hello_ = now + IdlePace::kNear;
  hello_wait_ = kHelloFirst;
  hello_open_ = false;
  waiting_reason_.clear();
  if (std::exchange(state_, State::NoRun) != State::NoRun)
    out_.note(NoteLevel::Info, "waiting for the coordinator to start a run");
}

bool Joining::send_idle_heartbeat(Instant now) {
  if (!is_idle()) return false;
  const Duration interval = idle_pace_.speak(now);
  const auto most = idle_pace_.is_far() ? kFarHelloEvery / interval : kIdleHeartbeatsMax;
  if (std::cmp_greater_equal(idle_heartbeats_++, most) || now >= retry_at_) return false;
  Heartbeat heartbeat{{}, {}, Activity::Waiting};
  if (interval > IdlePace::kNear) heartbeat.quiet_s = idle_pace_.quiet_s();
  out_.send(idle_pace_.is_far() ? empty_heartbeat() : heartbeat);
  next_hello_ = std::min(retry_at_, now + interval);
  return true;
}

bool Joining::name_taken(Instant now, const std::string& why) {
  waiting_reason_ = why;
  state_ = State::Asking;
  // After a pause, the coordinator answers all repeated hellos at once; they count as one.
  if (!std::exchange(hello_open_, false)) return false;
  out_.note(NoteLevel::Warning, why);
  name_taken_.add(now);
  return name_taken_.reached(kNameTakenMax, now - kNameTakenFor);
}

bool Joining::key_denied(Instant now) {
  state_ = State::Denied;
  denied_.add(now);
  return !identity_.stays &&
         denied_.reached(idle_pace_.is_far() ? kFarDeniedMax : kDeniedMax, now - kDeniedFor);
}

}  // namespace signet
