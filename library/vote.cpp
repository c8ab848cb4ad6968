#include <algorithm>
#include <cmath>
#include <string>
#include <utility>

#include <signet/vote.hpp>

#include "core/signs/sign_vector.hpp"
#include "core/vote/majority_tally.hpp"

namespace signet {
namespace library_vote_detail {

SignVector signs_of(const PackedVote& vote, std::size_t count) {
  auto signs = SignVector::from_bytes(vote, count);
  if (!signs) throw SignetError(signs.error().message);
  return *std::move(signs);
}

}  // namespace library_vote_detail

inline namespace v1 {

PackedVote pack_signs(std::span<const float> values, std::uint64_t seed) {
  if (values.empty()) throw SignetError("there are no values to pack");
  const auto odd = std::ranges::find_if_not(values, [](float x) { return std::isfinite(x); });
  if (odd != values.end())
    throw SignetError("the value at index " + std::to_string(odd - values.begin()) +
                      " is NaN or infinite; skip this vote");
  PackedSigns packed;
  pack(values, ZeroRule::Random, seed, packed);
  return to_bytes(packed.signs.bytes());
}

PackedVote majority_of(std::span<const PackedVote> votes, std::size_t count, std::uint64_t seed) {
  if (votes.empty() || count == 0)
    throw SignetError("a majority needs at least one vote with at least one value");
  std::vector<SignVector> signs;  // The tally keeps pointers to them.
  signs.reserve(votes.size());
  for (const PackedVote& vote : votes) signs.push_back(library_vote_detail::signs_of(vote, count));
  MajorityTally tally(count, votes.size());
  for (const SignVector& vote : signs) tally.add(vote);
  Majority majority = tally.majority();
  break_ties(majority, TieRule::Random, seed, {});
  return to_bytes(majority.signs.bytes());
}

void apply_vote(std::span<float> parameters, float rate, const PackedVote& vote) {
  if (!std::isfinite(rate)) throw SignetError("the rate is not finite");
  apply_step(parameters, rate, library_vote_detail::signs_of(vote, parameters.size()), {});
}

}  // namespace v1
}  // namespace signet
