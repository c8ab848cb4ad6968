#pragma once

#include <cstddef>
#include <memory>
#include <span>
#include <string_view>

#include "core/job/job.hpp"
#include "core/model/external_tensors.hpp"
#include "core/optim/replica.hpp"
#include "core/rules/vote_encoder.hpp"
#include "core/rules/vote_rule.hpp"
#include "core/vote/orthogonal.hpp"

namespace signet {

/// A row of the table of voting rules. A job may use several. Their parts are made in the order of
/// the table, and each replaces or wraps the part of the rows before.
struct VoteRuleType {
  std::string_view name;
  std::string_view example;  ///< lines of a job file that select the rule
  bool (*used_by)(const Job& job);
  void (*rule)(const Job& job, std::size_t dimension, const Matrices& matrices,
               std::unique_ptr<VoteRule>& rule);
  /// Called for every job, because that of an agent need not name the rule. May be null.
  void (*encoder)(const Job& job, std::size_t dimension,
                  std::unique_ptr<VoteEncoder>& encoder) = nullptr;
  bool has_feedback = false;  ///< see VotesOn::ChangesWithFeedback
};

extern const VoteRuleType kMajorityRule, kRemainderRule, kCarryRule, kRotatedRule,
    kLearnedWeightsRule;
std::span<const VoteRuleType* const> vote_rule_types();

/// `job` for a new run whose starting model has these `tensors`, which may be null. If the job
/// omits vote.outcome, it becomes orthogonal wherever that is possible. Fails with Mismatch if the
/// job asks for that outcome, and the model has no matrix.
Result<Job> with_outcome_for(Job job, const SharedTensors& tensors);
/// The matrices that a run orthogonalises; see tensor_shapes.hpp.
Matrices matrices_of(const Job& job, const SharedTensors& tensors);

/// The number of signs in a vote on `dimension` trained parameters.
std::size_t vote_dimension(const Job& job, std::size_t dimension);

/// `dimension` is the number of trained parameters. `tensors` are those of an external model.
std::unique_ptr<VoteRule> make_vote_rule(const Job& job, std::size_t dimension,
                                         const SharedTensors& tensors = {});
std::unique_ptr<VoteEncoder> make_vote_encoder(const Job& job, std::size_t dimension);
/// The controller that suits the job's rules, for a run that is at `replica`. See RunFacts for
/// `continues`.
std::unique_ptr<RateController> make_rate_controller(const Job& job, const Replica& replica,
                                                     bool continues = false);

}  // namespace signet
