#include "coordinator/round/vote_counts.hpp"

#include <algorithm>
#include <cstring>
#include <vector>

namespace signet {

// The first entry is no board's, and holds the range of rounds.
Bytes pack_vote_counts(std::span<const VoteCount> counts, RoundId first, RoundId next) {
  std::vector<VoteCount> saved{{0, first.value, next}};
  saved.insert(saved.end(), counts.begin(), counts.end());
  return to_bytes(std::as_bytes(std::span(saved)));
}

Result<RoundId> restore_vote_counts(ByteView saved, RoundId next, Roster& roster) {
  if (saved.empty()) return next;
  if (saved.size() % sizeof(VoteCount) != 0)
    return Error{ErrorKind::Corrupt,
                 "the counts of votes in the state file cannot be read; restore a copy or start "
                 "over with --fresh"};
  std::vector<VoteCount> counts(saved.size() / sizeof(VoteCount));
  std::memcpy(counts.data(), saved.data(), saved.size());
  const VoteCount range = counts.front();
  std::ranges::sort(counts, {}, &VoteCount::agent);
  for (const auto& [name, known] : roster.members()) {
    const auto count = std::ranges::lower_bound(counts, known.id.value, {}, &VoteCount::agent);
    if (count == counts.end() || count->agent != known.id.value) continue;
    // A crash may also have lost rounds that were counted already.
    const RoundId until = count->until == range.until ? next : std::min(count->until, next);
    const std::uint64_t missed = count->until.value - count->rounds;
    const std::uint64_t rounds = until.value - std::min(until.value, missed);
    roster.find_name(name)->statistics.restore_voted_rounds(rounds, until);
  }
  return std::min(RoundId{range.rounds}, next);
}

}  // namespace signet
