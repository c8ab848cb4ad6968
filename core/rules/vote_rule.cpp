#include "core/rules/vote_rule.hpp"

#include <algorithm>
#include <cstring>

namespace signet {

Result<SignVector> VoteRule::recount(RoundId /*round*/, ByteView /*votes*/) {
  return Error{ErrorKind::Corrupt, "the saved votes do not fit the voting rule"};
}

Bytes join_state(ByteView other, ByteView own) {
  const auto size = static_cast<std::uint32_t>(other.size());
  Bytes state;
  state.reserve(sizeof size + other.size() + own.size());
  for (const ByteView part : {std::as_bytes(std::span(&size, 1)), other, own})
    state.insert(state.end(), part.begin(), part.end());
  return state;
}

Result<std::pair<ByteView, ByteView>> split_state(ByteView state) {
  std::uint32_t size = 0;
  if (state.size() >= sizeof size) std::memcpy(&size, state.data(), sizeof size);
  if (state.size() < sizeof size || state.size() - sizeof size < size)
    return Error{
        ErrorKind::Corrupt,
        "cannot resume the run: its saved state (learning rate and vote weights) is truncated"};
  return std::pair(state.subspan(sizeof size, size), state.subspan(sizeof size + size));
}

void record_verdicts(Voters voters, std::vector<Note>& notes) {
  const bool all_count = std::ranges::none_of(voters, [](const Voter* voter) {
    return voter->verdict == VoteVerdict::Counted || voter->verdict == VoteVerdict::Reversed;
  });
  for (Voter* voter : voters) {
    if (all_count) voter->verdict = VoteVerdict::Counted;
    if (auto note = voter->verdicts.add(voter->verdict, voter->name))
      notes.push_back(*std::move(note));
  }
}

std::vector<VoterTrust::Voter> named_signs(Voters voters) {
  std::vector<VoterTrust::Voter> views;
  for (const Voter* voter : voters)
    views.push_back({voter->name, &voter->signs, &voter->abstained});
  return views;
}

}  // namespace signet
