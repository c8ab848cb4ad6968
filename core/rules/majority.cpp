// The plain majority of Algorithm 1: the step is the sign of the sum of the votes.
#include <vector>

#include "core/rules/counting_rule.hpp"
#include "core/rules/makers.hpp"

namespace signet {

namespace {

/// Votes on gradients. Memory: d floats for the momentum, if the job has one.
class GradientEncoder final : public VoteEncoder {
 public:
  GradientEncoder(const Job& job, std::size_t dimension)
      : zero_(job.training.zero),
        beta_(static_cast<float>(job.training.momentum)),
        momentum_(job.training.momentum > 0 ? dimension : 0) {}

  void encode(std::span<float> vector, std::uint64_t coin, EncodedVote& into) override {
    if (momentum_.empty()) return pack(vector, zero_, coin, into.signs);
    pack_momentum(momentum_, vector, beta_, zero_, coin, into.signs);
  }

 private:
  ZeroRule zero_;
  float beta_;
  std::vector<float> momentum_;  // empty: none
};

class MajorityRule final : public CountingRule {
 public:
  using CountingRule::CountingRule;

  void add(Voter& voter, int weight) override { count(voter, weight); }
  RoundOutcome close(RoundId round, Voters voters, bool /*step*/) override {
    return close_by_tally(round, voters);
  }
};

}  // namespace

std::unique_ptr<VoteRule> make_majority_rule(const Job& job, std::size_t dimension,
                                             const Matrices& matrices) {
  return std::make_unique<MajorityRule>(dimension, job.round.agents, matrices);
}

std::unique_ptr<VoteEncoder> make_gradient_encoder(const Job& job, std::size_t dimension) {
  return std::make_unique<GradientEncoder>(job, dimension);
}

}  // namespace signet
