#pragma once

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "coordinator/roster/key_returns.hpp"
#include "coordinator/round/events.hpp"
#include "core/wire/model_messages.hpp"

namespace signet {

/// The connection over which a board has said hello last.
struct Connection {
  /// An agent without a run sends a message about every 30 seconds, unless it announces more.
  static constexpr Duration kSilence = std::chrono::seconds(75);
  /// After a run or a dropped connection, an agent says hello again within this time.
  static constexpr Duration kReturnTime = std::chrono::seconds(10);

  enum class State {
    Open,
    Dropped,  ///< by the coordinator
    Closed,
  };

  PeerId peer = {};  ///< "" if the board has not been heard since the coordinator started
  State state = State::Closed;
  Instant heard{};
  Instant returns_until = Instant::min();  ///< another hello is expected before this time
  bool idle = false;                       ///< it was told that there is no run
  bool takes_offers = false;
  AgentStage stage = AgentStage::Staying;
  std::uint64_t report_digest = 0;  ///< 0: it has not reported its models yet
  Instant since{};                  ///< of the first hello over this connection
  KeyReturns returns = {};
  Duration quiet{};                         ///< that its last heartbeat has announced
  bool is_far = false;                      ///< see core/base/far_timers.hpp
  bool stays_out = false;                   ///< it has declined the job
  std::uint64_t offers_digest = 0;          ///< of the offers that it has got last; 0: none
  Instant upgrades_until = Instant::min();  ///< before this time, it installs a package

  /// After this time without a message, the board counts as gone.
  Duration silence() const {
    return std::max(kSilence, quiet + kSilence - std::chrono::seconds(30));
  }
  bool is_open(Instant now) const { return state == State::Open && now - heard < silence(); }
  bool is_returning(Instant now) const { return now < returns_until; }
  /// For operators: also true during the moment that an agent needs to reconnect or restart.
  bool is_connected(Instant now) const {
    return state == State::Dropped || stage == AgentStage::Gone ? is_returning(now) : is_open(now);
  }
};

/// The coordinator's list of connected boards, in all phases. No I/O or clock.
class Connections {
 public:
  using ByName = std::map<std::string, Connection>;
  using Entry = ByName::value_type;

  /// Records a message, and returns its sender; null if that has not said a valid hello. Without a
  /// key, a hello cannot take the name of a connection that was heard within `taken_for`.
  Entry* note(Instant now, const PeerMessage& message, Duration taken_for);
  /// The unread messages of `peer` still have their sender.
  void close(const PeerId& peer);
  /// The coordinator has closed all connections.
  void drop_all(Instant now);
  /// The board was connected before the coordinator restarted.
  void expect(Instant now, const std::string& name);
  /// The board installs a package, and says hello soon after the last such call.
  void expect_upgraded(Instant now, const std::string& name) {
    by_name_[name].upgrades_until = now + Connection::kReturnTime;
  }
  /// The board was far before the coordinator restarted.
  void expect_far(const std::string& name) { by_name_[name].is_far = true; }
  /// The coordinator has started, or its machine has woken.
  void wake(Instant now) { awake_since_ = now; }
  void rename(const std::string& from, const std::string& to);
  void forget(const std::string& name);
  /// A connected board is to get offers with this digest. Returns false if it has them already.
  bool note_offers(const std::string& name, std::uint64_t digest) {
    return std::exchange(by_name_.at(name).offers_digest, digest) != digest;
  }

  // A board's new connection *displaces* its earlier one. That is dead, unless it belongs to a
  // second board with the same key, which shows itself by another hello.
  /// The displaced connections that are to be asked for a hello.
  std::vector<PeerId> take_displaced() { return std::exchange(to_ask_, {}); }
  /// Those that have not answered, and are to be closed.
  std::vector<PeerId> take_dead(Instant now);
  /// True if the message is from the second of two connected boards that are known to share a key.
  bool note_second_board(Instant now, const PeerMessage& message);

  /// Null if there is none. `key_name` is "" without keys.
  Entry* sender(const PeerId& peer, const std::string& key_name);
  const Connection* find(const std::string& name) const;
  /// True if the board is not connected, but its next attempt is not overdue yet.
  bool may_return(const std::string& name, Instant now) const;
  /// True if that holds for any board.
  bool awaits_returns(Instant now) const;
  Instant awake_since() const { return awake_since_; }
  const ByName& by_name() const { return by_name_; }

 private:
  Entry* greet(Instant now, const PeerMessage& message, const Hello& hello, Duration taken_for);
  void forget_gone(Instant now);
  bool may_return(const Connection& connection, Instant now) const;

  ByName by_name_;
  std::unordered_map<PeerId, std::string> names_;
  std::map<PeerId, Instant> displaced_;  // with the end of the wait for an answer
  std::vector<PeerId> to_ask_;
  Instant next_sweep_ = Instant::min(), awake_since_ = Instant::min();
};

}  // namespace signet
