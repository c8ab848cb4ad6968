// The saved form of MemberStatistics::voted_rounds() and voted_until().
//
// A run saves it only when a board begins or ceases to vote. The voters of the saved round have
// therefore voted in all later rounds too, and a steady fleet writes it once.
#pragma once

#include <cstdint>
#include <span>

#include "coordinator/roster/roster.hpp"

namespace signet {

/// The votes of one board in the closed rounds of a run.
struct VoteCount {
  std::uint64_t agent = 0;  ///< its AgentId, which a rename keeps
  std::uint64_t rounds = 0;
  RoundId until = {};  ///< the round after its last vote
};

/// `counts` are those of the rounds from `first` until before `next`.
Bytes pack_vote_counts(std::span<const VoteCount> counts, RoundId first, RoundId next);

/// Gives the members their counts as of the round `next`, and returns the first counted round. That
/// is `next` if nothing was saved, as by version 0.6. Fails with Corrupt.
Result<RoundId> restore_vote_counts(ByteView saved, RoundId next, Roster& roster);

}  // namespace signet
