// Whether the open round closes or waits.
#pragma once

#include <cstddef>

namespace signet {

struct RoundFacts {
  std::size_t quorum = 1;
  std::size_t fleet = 0;  ///< the boards without which the run could not begin
  std::size_t voted = 0;
  std::size_t abstained = 0;       ///< these cannot vote in this round any more
  std::size_t without_budget = 0;  ///< those of them that have spent their privacy budget
  std::size_t pausing = 0;         ///< these may still vote
  bool votes_can_decide = true;    ///< see VoteRule::can_decide()
  bool all_have_answered = false;  ///< of the agents that the round awaits
  bool deadline_has_passed = false;
  bool awaits_return = false;       ///< of agents from before a restart
  bool limits_writes = false;       ///< see RoundsHeld
  bool lacks_needed_board = false;  ///< for which the run still has time; see BoardHold
};

enum class Closing {
  WaitsForReturn,
  WaitsForDisk,
  WaitsForVotes,
  WaitsForQuorum,  ///< beyond its deadline
  WaitsForBoard,   ///< it could close otherwise
  BudgetIsSpent,   ///< the run ends
  Closes,
  ClosesWithoutStep,
};

Closing decide_closing(const RoundFacts& round);

inline bool closes(Closing closing) {
  return closing == Closing::Closes || closing == Closing::ClosesWithoutStep;
}

}  // namespace signet
