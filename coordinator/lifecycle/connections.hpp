#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <unordered_map>

#include "coordinator/roster/key_returns.hpp"
#include "coordinator/round/events.hpp"
#include "core/wire/model_messages.hpp"

namespace signet {

/// The connection over which a board has said hello last.
struct Connection {
  /// An agent without a run sends a message about every 30 seconds, unless it announces more.
  static constexpr Duration kSilence = std::chrono::seconds(75);
  /// The most that it may announce: less than the idle time of TCP keep-alive.
  static constexpr std::uint16_t kQuietMaxS = 290;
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
  Duration silence = kSilence;  ///< after which the board counts as gone

  bool is_open(Instant now) const { return state == State::Open && now - heard < silence; }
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
  /// The coordinator has started, or its machine has woken.
  void wake(Instant now) { awake_since_ = now; }
  void rename(const std::string& from, const std::string& to);
  void forget(const std::string& name);

  /// Null if there is none. `key_name` is "" without keys.
  Entry* sender(const PeerId& peer, const std::string& key_name);
  const Connection* find(const std::string& name) const;
  /// For a far board that is not connected: true until its next attempt is overdue.
  bool may_return(const std::string& name, Instant now) const;
  const ByName& by_name() const { return by_name_; }

 private:
  Entry* greet(Instant now, const PeerMessage& message, const Hello& hello, Duration taken_for);
  void forget_gone(Instant now);

  ByName by_name_;
  std::unordered_map<PeerId, std::string> names_;
  Instant next_sweep_ = Instant::min(), awake_since_ = Instant::min();
};

}  // namespace signet
