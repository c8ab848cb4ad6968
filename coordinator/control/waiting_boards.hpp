#pragma once

#include <map>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "coordinator/control/answer.hpp"
#include "coordinator/round/events.hpp"

namespace signet {

/// The boards that are connected while no run is open. It answers their hellos with
/// RefusalReason::NotBegun, after which agents of all versions stay and repeat them.
///
/// A state machine without I/O or clock. It takes the events of RoundMachine; its only action is
/// SendTo.
class WaitingBoards {
 public:
  /// The answer is repeated at this interval, because sending shows that a connection is closed.
  static constexpr Duration kCheckEvery = std::chrono::seconds(2);
  /// Agents repeat their hello after about 30 seconds at most.
  static constexpr Duration kSilence = std::chrono::seconds(90);

  struct Board {
    PeerId peer;
    Instant last_heard{};
  };

  void step(Instant now, const CoordinatorEvent& event, CoordinatorActions& actions);
  const std::map<std::string, Board>& boards() const { return boards_; }

 private:
  using PeerAndName = std::pair<PeerId, std::string>;

  void receive(Instant now, const PeerMessage& event, CoordinatorActions& actions);
  void put(const std::string& name, const Board& board);
  bool is_current(const PeerAndName& entry) const;
  void remove_peer(const PeerId& peer);

  std::map<std::string, Board> boards_;  // by name
  std::set<PeerAndName> by_peer_;        // also outdated entries, until the next check
  Instant next_check_{};
};

/// Like answer_agents(), without an open run: the `heard` agents, which are connected or have
/// failed, the other ones of the `fleet`, and those of the last run with their results. Both lists
/// must be sorted by name.
AgentsAnswer answer_waiting_agents(std::span<const AgentAnswer> heard,
                                   std::span<const AgentAnswer> last_run, const Enrolment* fleet,
                                   std::string_view after);

}  // namespace signet
