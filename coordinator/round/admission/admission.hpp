#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "coordinator/round/admission/awaited_boards.hpp"
#include "coordinator/round/admission/expected_agents.hpp"
#include "coordinator/round/admission/ready_data.hpp"
#include "coordinator/round/run_context.hpp"

namespace signet {

/// The refusal for an agent whose name or release does not allow it to take part. `key_name`
/// is "" without keys.
std::optional<Refuse> refusal_of_hello(const Hello& hello, const std::string& key_name);

/// Decides who may join a run, under which name and with which data, and tells them the job. After
/// a restart, it knows who is not back yet.
class Admission {
 public:
  Admission(const RunContext& run, std::string job_text, ExpectedAgents expected)
      : run_(run),
        job_text_(std::move(job_text)),
        expected_(std::move(expected)),
        awaited_({}, run.job.round, {}) {}

  struct Claim {
    std::string name;
    Result<Member*> member;
    bool proven = false;      ///< the name is that of the peer's key
    bool shared_key = false;  ///< another board uses that key, too
  };

  // The steps of a hello. Those that fail send a refusal. `key_name` is "" without keys.
  bool check_hello(Instant now, const PeerId& peer, const Hello& hello,
                   const std::string& key_name);
  /// If the peer had another name, that member leaves.
  Claim claim_name(Instant now, const PeerId& peer, const Hello& hello,
                   const std::string& key_name);
  /// Null if the claim has failed.
  Member* admit(Instant now, const PeerId& peer, const Claim& claim);
  /// Makes the member ready, or removes it if its data do not fit.
  bool accept_data(Instant now, Member& member, const Hello& hello,
                   const std::optional<Normalisation>& begun_with);
  /// True if the member has other columns than the ready ones, while boards are awaited. It is not
  /// yet known which columns most boards have, so is_complete() decides on its data. Also true
  /// if the run has not begun, and the member's trainer is not connected.
  bool defer_data(Member& member, const Hello& hello);
  /// Before the run has begun: true if enough boards are ready, and no other is awaited.
  bool is_complete(Instant now);
  /// The member is gone.
  void stop_waiting(const std::string& name);

  /// Without normalisation, terms and tensors.
  Welcome welcome_for(const Member& member) const;
  Heartbeat heartbeat_for(const Member& member) const;
  /// Logs why a member leaves before the end.
  void note_goodbye(Instant now, Member& member, const Goodbye& goodbye);
  /// Gives up the agents from before a restart if their time is over.
  void expire(Instant now);

  AwaitedBoards& awaited() { return awaited_; }
  const AwaitedBoards& awaited() const { return awaited_; }
  ExpectedAgents& expected() { return expected_; }
  const ExpectedAgents& expected() const { return expected_; }
  /// True if another board wants to join under this agent's name, which it cannot while this one is
  /// connected.
  static bool shares_name(const Member& member, Instant now);

 private:
  bool two_boards(Instant now, const PeerId& peer, const std::string& name);
  void check_holder(Instant now, const std::string& name);
  void note_claim(Instant now, Member& holder);
  void refuse_data(Instant now, Member& member, std::string why);
  bool lacks_trainer(const Member& member, const Hello& hello);
  void decide_columns(Instant now);
  void note_failure(Instant now, const std::string& name, const Reason& why);
  void save_agent(Member& member);

  RunContext run_;
  std::string job_text_;
  ExpectedAgents expected_;
  AwaitedBoards awaited_;
  std::map<std::string, Hello> deferred_;  // see defer_data()
  ReadyData ready_data_;
  std::set<std::string> without_trainer_;  // agents for which that was logged
  std::uint64_t too_old_ = 0;              // refused hellos of other releases
};

}  // namespace signet
