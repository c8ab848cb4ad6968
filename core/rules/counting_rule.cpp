#include "core/rules/counting_rule.hpp"

#include <algorithm>
#include <cstdlib>

namespace signet {

CountingRule::CountingRule(std::size_t dimension, std::size_t agents)
    : tally_(dimension, std::max<std::size_t>(1, agents)) {}

void CountingRule::open_round(Voters /*awaited*/) {
  tally_.clear();
  has_positive_ = false;
}

void CountingRule::count(Voter& voter, int weight, VoteFeedback* feedback) {
  voter.weight = weight;
  if (weight == 0) return;
  if (weight > 0) {
    has_positive_ = true;
  } else {
    voter.opposite = voter.signs;
    for (Word& word : voter.opposite.words()) word = ~word;
    voter.opposite.mask_padding();
  }
  const auto size = static_cast<std::uint64_t>(std::abs(weight));
  tally_.add(weight > 0 ? voter.signs : voter.opposite, voter.abstained, size, feedback);
}

std::vector<Voter*> CountingRule::complete(Voters voters) {
  const bool equally = tally_.total_weight() == 0;
  std::vector<Voter*> trusted;
  trusted.reserve(voters.size());
  for (Voter* voter : voters) {
    if (equally) tally_.add(voter->signs, voter->abstained);
    if (equally || voter->weight > 0) trusted.push_back(voter);
  }
  return trusted;
}

}  // namespace signet
