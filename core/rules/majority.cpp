// The plain majority of Algorithm 1: the step is the sign of the sum of the votes.
#include <algorithm>

#include "core/rules/counting_rule.hpp"
#include "core/rules/table.hpp"
#include "core/signs/noisy_signs.hpp"

namespace signet {

namespace {

/// Votes on gradients. Memory: d floats for each of momentum and error feedback, if the job has
/// them.
class GradientEncoder final : public VoteEncoder {
 public:
  GradientEncoder(const Job& job, std::size_t dimension)
      : zero_(job.training.zero),
        beta_(static_cast<float>(job.training.momentum)),
        momentum_(job.training.momentum > 0 ? dimension : 0),
        signs_(dimension, vote_plan(job).noise, vote_plan(job).error_feedback) {}

  void encode(std::span<float> vector, std::uint64_t coin, EncodedVote& into) override {
    if (signs_.plain()) {
      if (momentum_.empty()) return pack(vector, zero_, coin, into.signs);
      return pack_momentum(momentum_, vector, beta_, zero_, coin, into.signs);
    }
    for (std::size_t i = 0; i < momentum_.size(); ++i)
      momentum_[i] = beta_ * momentum_[i] + (1 - beta_) * vector[i];
    std::ranges::copy(momentum_, vector.begin());
    signs_.pack(vector, zero_, coin, into.signs);
  }

 private:
  ZeroRule zero_;
  float beta_;
  std::vector<float> momentum_;  // empty: none
  NoisySigns signs_;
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

extern constexpr VoteRuleType kMajorityRule{
    .name = "majority",
    .example = "vote.feedback = \"none\"\n",
    .used_by = [](const Job& /*job*/) { return true; },
    .rule =
        [](const Job& job, std::size_t dimension, const Matrices& matrices,
           std::unique_ptr<VoteRule>& rule) {
          rule = std::make_unique<MajorityRule>(dimension, job.round.agents, matrices);
        },
    .encoder =
        [](const Job& job, std::size_t dimension, std::unique_ptr<VoteEncoder>& encoder) {
          if (vote_plan(job).local_steps == 1)
            encoder = std::make_unique<GradientEncoder>(job, dimension);
        },
};

}  // namespace signet
