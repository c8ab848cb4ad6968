#include "core/rules/table.hpp"

#include <algorithm>
#include <array>

#include "core/job/short_run.hpp"

namespace signet {

std::span<const VoteRuleType* const> vote_rule_types() {
  // Rules that count come before those that wrap them. Saved states depend on this order.
  static constexpr std::array kTypes{&kMajorityRule, &kRemainderRule, &kCarryRule,
                                     &kLearnedWeightsRule};
  return kTypes;
}

std::unique_ptr<VoteRule> make_vote_rule(const Job& job, std::size_t dimension) {
  std::unique_ptr<VoteRule> rule;
  for (const VoteRuleType* type : vote_rule_types())
    if (type->used_by(job)) type->rule(job, dimension, rule);
  return rule;
}

std::unique_ptr<VoteEncoder> make_vote_encoder(const Job& job, std::size_t dimension) {
  std::unique_ptr<VoteEncoder> encoder;
  for (const VoteRuleType* type : vote_rule_types())
    if (type->encoder != nullptr) type->encoder(job, dimension, encoder);
  return encoder;
}

std::unique_ptr<RateController> make_rate_controller(const Job& job, const Replica& replica) {
  const bool feedback = std::ranges::any_of(vote_rule_types(), [&](const VoteRuleType* type) {
    return type->has_feedback && type->used_by(job);
  });
  return RateController::create(
      job.rate, replica.signs_count(), job.stop.rounds,
      {root_mean_square(replica.parameters(), replica.frozen()), vote_plan(job).local_steps > 1,
       feedback, job.round.agents, !job.start.empty() && kCarryRule.used_by(job),
       job.privacy.enabled(), probes_trainers(job), is_short_run(job)},
      job.start.empty());
}

}  // namespace signet
