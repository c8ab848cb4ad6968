#pragma once

#include "core/base/random.hpp"
#include "core/job/job.hpp"
#include "core/optim/rate_parts/schedule.hpp"
#include "core/rules/vote_rule.hpp"
#include "core/signs/vote_limit.hpp"

namespace signet {

/// The settings of a job that the rule of remainder.cpp uses.
struct RemainderSettings {
  static constexpr std::uint64_t kFeedbackSeed = 0x666565646261636b;

  explicit RemainderSettings(const Job& job)
      : seed(job.seed),
        rounds(job.stop.rounds),
        agents(job.round.agents),
        plan(vote_plan(job)),
        rate(job.rate),
        weighted(job.weights != VoteWeights::Equal) {}

  VoteFeedback first_feedback(std::size_t dimension) const {
    const std::size_t most = weighted ? VoterTrust::kWeightMax : 1;
    return {dimension, most * agents, mix(seed, kFeedbackSeed)};
  }
  float local_rate(RoundId round) const {
    return static_cast<float>(plan.local_rate * local_rate_share(rate, round, rounds));
  }
  /// Agents that cannot remember their votes do not know the limit either. Learned weights deal
  /// with liars in their own way.
  bool is_oversized(const Voter& voter, float width) const {
    return voter.vote.remembers && width > 0 && !weighted && plan.local_steps > 1 &&
           plan.noise >= kLimitedNoiseMin &&
           exceeds_limit(voter.signs, voter.abstained,
                         common_noise(seed, agents, voter.id, voter.vote.round, double{width}));
  }

  std::uint64_t seed, rounds;
  std::size_t agents;
  VotePlan plan;
  RateSpec rate;
  bool weighted;
};

}  // namespace signet
