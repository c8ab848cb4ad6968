#include "core/rules/counting_rule.hpp"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "core/rules/round_statistics.hpp"

namespace signet {

CountingRule::CountingRule(std::size_t dimension, std::size_t agents, Matrices matrices)
    : tally_(dimension, std::max<std::size_t>(1, agents)), matrices_(std::move(matrices)) {}

void CountingRule::open_round(Voters /*awaited*/) {
  tally_.clear();
  has_positive_ = false;
}

void CountingRule::count(Voter& voter, int weight) {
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
  tally_.add(weight > 0 ? voter.signs : voter.opposite, voter.abstained, size);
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

RoundOutcome CountingRule::close_by_tally(RoundId round, Voters voters) {
  const std::vector<Voter*> trusted = complete(voters);
  RoundOutcome outcome{tally_.majority(), statistics_of(round, trusted)};
  if (matrices_.empty() || trusted.empty()) return outcome;
  std::vector<const SignVector*> votes(trusted.size());
  std::ranges::transform(trusted, votes.begin(), [](const Voter* voter) { return &voter->signs; });
  std::vector<Word> counters;
  std::vector<std::uint16_t> ups(tally_.dimension());
  best_kernels().read_counters(count_votes(votes, counters), ups.data());
  const auto sum = [&](std::size_t i) {
    return static_cast<float>(2 * ups[i] - static_cast<int>(votes.size()));
  };
  orthogonalise(matrices_, sum, [&](std::size_t i, float value) {
    outcome.majority.signs.set(i, value > 0);
    outcome.majority.ties.set(i, value == 0);
  });
  return outcome;
}

}  // namespace signet
