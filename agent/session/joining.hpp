#pragma once

#include <memory>
#include <string>
#include <utility>

#include "agent/session/declined_job.hpp"
#include "agent/session/disclosure.hpp"
#include "agent/session/idle_pace.hpp"
#include "agent/session/job_texts.hpp"
#include "agent/session/session_outbox.hpp"

namespace signet {

/// Says hello until the coordinator admits this agent, reports its data, and decides when to give
/// up.
class Joining {
 public:
  struct Identity {
    std::string name;               ///< "": the coordinator determines it by the agent's key
    std::string software;           ///< name and version, for the coordinator's log
    std::uint64_t jitter_seed = 0;  ///< random waits, so that agents do not retry together
    bool needs_privacy = false;     ///< the board refuses jobs without privacy
    bool takes_models = false;      ///< see Hello
    bool is_far = false;            ///< until the next connection
    bool stays = false;             ///< for further runs, and so also while its key is denied
    /// Shared by the sessions of an agent.
    std::shared_ptr<JobTexts> jobs = std::make_shared<JobTexts>();
  };

  Joining(SessionOutbox& out, Identity identity, Instant now)
      : out_(out),
        identity_(std::move(identity)),
        name_(identity_.name),
        idle_pace_(identity_.is_far),
        next_hello_(now) {}

  bool needs_privacy() const { return identity_.needs_privacy; }
  bool joined() const { return state_ >= State::Welcomed; }
  /// True if the summary of the data was sent since joining.
  bool announced() const { return state_ >= State::Announced; }
  Instant next_hello() const { return next_hello_; }
  /// The name that batches depend on: that of the identity, or of the welcome.
  const std::string& name() const { return name_; }
  void rename(std::string name) { name_ = std::move(name); }

  /// Adds the summary to `hello`. Fails like Disclosure::fill().
  Status announce(const Job& job, const DataSummary& summary, Hello& hello);
  /// Adds the answer to a job with open sizes.
  void announce(const DataSizes& sizes, Hello& hello) {
    change(State::Welcomed, State::Announced);
    hello.sizes = sizes;
  }
  /// Adds the identity, sends `hello`, and plans the next one.
  void send_hello(Instant now, Hello hello);
  /// A message has arrived, so the connection works.
  void heard() {
    leaves_at_ = kNever;
    answer_wait_ = kAnswerFirst;
  }
  /// A new connection was established, which gets its own time for an answer.
  void connect(Instant now, bool is_far);
  /// The text of a welcome's job; null if it names one that the board no longer has.
  const std::string* job_of(const Welcome& welcome);
  void set_has_offers(bool has_offers) { has_offers_ = has_offers; }
  /// Returns true for the first welcome since leave().
  bool accept(const Welcome& welcome);
  /// The welcome that answers a mere report of new data changes nothing.
  void expect_echo() { change(State::Announced, State::AwaitsEcho); }
  bool take_echo() { return change(State::AwaitsEcho, State::Announced); }

  /// Returns to the state before the welcome.
  void leave();
  void reconnect(const std::string& why);
  void warn_if_overdue(bool refused);
  void postpone_hello(Instant now);
  /// The coordinator has a run that this agent stays out of.
  void stay_out(Instant now, DeclinedJob& declined);
  /// The coordinator has answered that it has no run. It is ignored after a welcome.
  void wait_for_run(Instant now, Duration silence_allowed);
  IdlePace& idle_pace() { return idle_pace_; }
  void lose_connection(Instant now) { idle_pace_.lose_connection(now); }
  bool waits_for_run() const { return state_ == State::NoRun; }
  /// True if that was the answer to the last hello, or if a far board stays out of the run.
  bool is_idle() const { return (waits_for_run() || retry_at_ != kNever) && !hello_open_; }
  /// Replaces most hellos of an idle agent by heartbeats, which are shorter and get no answer.
  /// Returns false if a hello is due.
  bool send_idle_heartbeat(Instant now);
  // Both count a refusal, and return true if the agent should give up.
  bool name_taken(Instant now, const std::string& why);
  bool key_denied(Instant now);
  /// True if the key was denied since the last connection.
  bool is_denied() const { return state_ == State::Denied; }
  unsigned denials() const { return denied_.count; }

 private:
  enum class State {
    Asking,      ///< for a welcome
    NoRun,       ///< the last answer was that the coordinator has no run
    Denied,      ///< the coordinator has rejected the key since the last connection
    Welcomed,    ///< the board has joined, in this and the following states
    Announced,   ///< it has sent the summary of its data
    AwaitsEcho,  ///< it has sent a newer summary during the rounds
  };

  /// Does nothing in another state than `from`, and then returns false.
  bool change(State from, State to) {
    if (state_ != from) return false;
    state_ = to;
    return true;
  }

  static constexpr Duration kHelloFirst = std::chrono::milliseconds(200);
  static constexpr Duration kAnswerFirst = std::chrono::minutes(1);
  /// Refusals of one kind since the last welcome.
  struct Refusals {
    unsigned count = 0;
    Instant since{};
    void add(Instant now) {
      if (count++ == 0) since = now;
    }
    bool reached(unsigned count_min, Instant since_max) const {
      return count >= count_min && since <= since_max;
    }
  };

  SessionOutbox& out_;
  Identity identity_;
  std::string name_;
  Disclosure disclosure_;
  State state_ = State::Asking;
  bool hello_open_ = false;       // the last hello was not answered yet
  unsigned idle_heartbeats_ = 0;  // since the last hello
  bool has_offers_ = false;
  Instant retry_at_ = kNever;  // of the declined job, while a far board stays out quietly
  IdlePace idle_pace_;
  Instant next_hello_;
  Duration hello_wait_ = kHelloFirst;
  Instant leaves_at_ = kNever;  // a connection on which no hello is answered
  Duration answer_wait_ = kAnswerFirst;
  Refusals name_taken_, denied_;
  std::uint64_t overdue_hellos_ = 0;  // in a row, with overdue_reason_
  std::string overdue_reason_;
  std::string waiting_reason_;
};

}  // namespace signet
