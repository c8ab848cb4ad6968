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
// hang.
constexpr unsigned kIdleHeartbeatsMax = 31;
// An agent gives up if its name is taken, after this number of refusals and this time. The
// coordinator releases the name of a dead session earlier, and repeated messages or a network
// outage must not shorten the time.
constexpr unsigned kNameTakenMax = 12;
constexpr Duration kNameTakenFor = std::chrono::minutes(1);
// The same for a rejected key, which the coordinator may be about to accept.
constexpr unsigned kDeniedMax = 4;
constexpr Duration kDeniedFor = std::chrono::minutes(1);

}  // namespace

Status Joining::announce(const Job& job, const DataSummary& summary, Hello& hello) {
  announced_ = true;
  return disclosure_.fill(job, summary, hello);
}

void Joining::send_hello(Instant now, Hello hello) {
  hello.name = identity_.name;
  hello.software = identity_.software;
  hello.takes_models = identity_.takes_models;
  hello.far = idle_pace_.is_far();
  // A relay may keep a connection open that no longer leads anywhere.
  if (!joined_ && now >= leaves_at_) {
    out_.add(Reconnect{});
    leaves_at_ = kNever;
    answer_wait_ = next_wait(answer_wait_, kAnswerLongest);
  }
  leaves_at_ = std::min(leaves_at_, now + answer_wait_);
  out_.send(hello);
  idle_heartbeats_ = 0;
  const bool answered = !std::exchange(hello_open_, true);
  const bool refused = answered && !waiting_reason_.empty();
  no_run_ = no_run_ && answered;
  const bool is_overdue = !joined_ && !no_run_ && hello_wait_ > 10 * kHelloFirst;
  const bool has_same_reason = std::exchange(overdue_reason_, waiting_reason_) == waiting_reason_;
  if (!is_overdue || !has_same_reason) overdue_hellos_ = 0;
  // The coordinator may be a laptop that is off for days, so only powers of two are logged.
  const bool pauses = !refused && idle_pace_.is_far();
  if (is_overdue && std::has_single_bit(++overdue_hellos_))
    out_.note(NoteLevel::Warning,
              std::string(refused ? "the coordinator does not admit this board"
                                  : "no answer from the coordinator") +
                  (waiting_reason_.empty() ? std::string() : " (" + waiting_reason_ + ")") +
                  (pauses ? "; trying again within " : "; trying again in about ") +
                  std::to_string(static_cast<int>(seconds(pauses ? kFarPauseMax : hello_wait_))) +
                  " s");
  postpone_hello(now);
  hello_wait_ = next_wait(hello_wait_, kHelloLongest);
}

bool Joining::accept(const Welcome& welcome) {
  disclosure_ = Disclosure(welcome);
  if (std::exchange(joined_, true)) return false;
  no_run_ = false;
  hello_wait_ = kHelloFirst;
  name_taken_ = denied_ = {};
  return true;
}

void Joining::leave() {
  joined_ = announced_ = echo_ = false;
  hello_wait_ = kHelloFirst;
}

void Joining::reconnect(const std::string& why) {
  out_.note(NoteLevel::Warning, why + "; joining again");
  waiting_reason_ = why;
  out_.add(Reconnect{});
}

void Joining::wait_for_run(Instant now, Duration silence_allowed) {
  // A repeated answer must not postpone the heartbeat.
  if (joined_ || is_idle()) return;
  idle_pace_.begin(now, silence_allowed);
  // The first heartbeat follows soon: the refusal may have been the late answer to a vote.
  if (no_run_) next_hello_ = now + IdlePace::kNear;
  hello_wait_ = kHelloFirst;
  hello_open_ = false;
  waiting_reason_.clear();
  if (!std::exchange(no_run_, true))
    out_.note(NoteLevel::Info, "waiting for the coordinator to start a run");
}

bool Joining::send_idle_heartbeat(Instant now) {
  if (!is_idle()) return false;
  const Duration interval = idle_pace_.speak(now);
  if (idle_heartbeats_++ >= kIdleHeartbeatsMax) return false;
  Heartbeat heartbeat{{}, {}, Activity::Waiting};
  if (interval > IdlePace::kNear)
    heartbeat.quiet_s =
        static_cast<std::uint16_t>(std::chrono::ceil<std::chrono::seconds>(interval).count());
  out_.send(heartbeat);
  next_hello_ = now + interval;
  return true;
}

bool Joining::name_taken(Instant now, const std::string& why) {
  waiting_reason_ = why;
  joined_ = no_run_ = false;
  // After a pause, the coordinator answers all repeated hellos at once; they count as one.
  if (!std::exchange(hello_open_, false)) return false;
  out_.note(NoteLevel::Warning, why);
  name_taken_.add(now);
  return name_taken_.reached(kNameTakenMax, now - kNameTakenFor);
}

bool Joining::key_denied(Instant now) {
  waiting_reason_ = "key rejected";
  denied_.add(now);
  return denied_.reached(kDeniedMax, now - kDeniedFor);
}

}  // namespace signet
