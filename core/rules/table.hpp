#pragma once

#include <cstddef>
#include <memory>
#include <span>
#include <string_view>

#include "core/job/job.hpp"
#include "core/optim/replica.hpp"
#include "core/rules/vote_encoder.hpp"
#include "core/rules/vote_rule.hpp"

namespace signet {

/// A row of the table of voting rules. A job may use several. Their parts are made in the order of
/// the table, and each replaces or wraps the part of the rows before.
struct VoteRuleType {
  template <typename Part>
  using Install = void (*)(const Job& job, std::size_t dimension, std::unique_ptr<Part>& part);

  std::string_view name;
  std::string_view example;  ///< lines of a job file that select the rule
  bool (*used_by)(const Job& job);
  Install<VoteRule> rule;
  /// Called for every job, because that of an agent need not name the rule. May be null.
  Install<VoteEncoder> encoder = nullptr;
  /// Removes keys of the rule that released agents cannot read. May be null.
  void (*hide_from_agents)(Job& job) = nullptr;
  bool has_feedback = false;  ///< see RunFacts::feedback
};

extern const VoteRuleType kMajorityRule, kRemainderRule, kCarryRule, kLearnedWeightsRule;
std::span<const VoteRuleType* const> vote_rule_types();

/// `dimension` is the number of signs in a vote.
std::unique_ptr<VoteRule> make_vote_rule(const Job& job, std::size_t dimension);
std::unique_ptr<VoteEncoder> make_vote_encoder(const Job& job, std::size_t dimension);
/// The controller that suits the job's rules, for a run that is at `replica`.
std::unique_ptr<RateController> make_rate_controller(const Job& job, const Replica& replica);

}  // namespace signet
