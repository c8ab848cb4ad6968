#include "core/job/vote_method.hpp"

#include <utility>
#include <variant>

#include "core/model/network.hpp"

namespace signet {

namespace vote_method_detail {

constexpr std::size_t kRotatedSteps = 10;

RuleKind rule_of(const Job& job) {
  if (job.feedback == FeedbackKind::Rotated) return RuleKind::Rotated;
  if (job.feedback == FeedbackKind::Carry) return RuleKind::Carry;
  if (job.weights == VoteWeights::Mismatch) return RuleKind::WeightedMajority;
  const bool may_switch = job.distribution == Distribution::Auto && !job.feedback &&
                          job.training.zero == ZeroRule::Random;
  return may_switch ? RuleKind::MajorityThenCarry : RuleKind::Majority;
}

bool is_external(const Job& job) {
  return external_parameters(job.model) > 0;
}

VotesOn votes_on(const Job& job, RuleKind rule) {
  if (rule == RuleKind::Rotated) return VotesOn::RotatedChanges;
  if (job.privacy.enabled()) return VotesOn::NoisedGradients;
  const bool probes = is_external(job) && std::holds_alternative<BySecant>(job.rate.smoothness);
  return probes ? VotesOn::ProbedGradients : VotesOn::Gradients;
}

bool may_orthogonalise(const Job& job, RuleKind rule) {
  if (rule == RuleKind::Rotated) return is_external(job);
  return is_external(job) && !job.privacy.enabled() && job.weights == VoteWeights::Equal &&
         job.rate.controller != ControllerKind::Paper && job.training.zero == ZeroRule::Random &&
         job.tie == TieRule::Random;
}

}  // namespace vote_method_detail

VoteMethod vote_method(const Job& job) {
  using namespace vote_method_detail;
  const RuleKind rule = rule_of(job);
  const bool is_rotated = rule == RuleKind::Rotated;
  return {.rule = rule,
          .votes_on = votes_on(job, rule),
          .local_steps = is_rotated ? job.training.local_steps.value_or(kRotatedSteps) : 1,
          .may_orthogonalise = may_orthogonalise(job, rule),
          .has_default_decay = is_rotated || rule == RuleKind::MajorityThenCarry};
}

Distribution distribution_of(Job job, bool is_given) {
  if (!is_given) {
    const bool is_plain = job.rate.controller == ControllerKind::Paper ||
                          job.tie != TieRule::Random ||
                          std::holds_alternative<BySecant>(job.rate.smoothness);
    job.distribution = is_plain ? Distribution::Equal : Distribution::Auto;
  }
  return vote_method(job).rule == RuleKind::MajorityThenCarry ? Distribution::Auto
                                                              : Distribution::Equal;
}

Job with_carry(Job job) {
  if (vote_method(job).rule != RuleKind::MajorityThenCarry) return job;
  job.feedback = FeedbackKind::Carry;
  job.distribution = Distribution::Equal;
  return derived(std::move(job));
}

}  // namespace signet
