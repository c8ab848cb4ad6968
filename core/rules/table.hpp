#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string_view>

#include "core/job/job.hpp"
#include "core/job/vote_method.hpp"
#include "core/model/external_tensors.hpp"
#include "core/optim/replica.hpp"
#include "core/rules/vote_encoder.hpp"
#include "core/rules/vote_rule.hpp"
#include "core/vote/orthogonal.hpp"

namespace signet {

/// A voting rule: how to make its two sides, and all that the rest of Signet needs to know of it.
struct VoteRuleType {
  RuleKind kind;
  std::string_view name;     ///< for `signet status`, until the votes have a carry
  std::string_view example;  ///< lines of a job file that select the rule
  std::unique_ptr<VoteRule> (*rule)(const Job& job, std::size_t dimension,
                                    const Matrices& matrices);
  std::unique_ptr<VoteEncoder> (*encoder)(const Job& job, std::size_t dimension);

  /// The rule needs no advice if the boards' data differ.
  bool suits_unequal_data = false;
  /// What a starting model means for the rate.
  StartKind given_start = StartKind::Given;
  /// The encoder takes local steps (VoteEncoder::take_steps()), whose length follows from the
  /// planned rate. A vote is then made of many whole batches, and takes as much longer.
  bool takes_steps = false;
  /// A sign belongs to no single parameter, and to other ones in each round.
  bool rotates = false;
  /// Each update tells its voters whether they were counted (VoteTerms::receipt).
  bool has_receipts = false;
  /// Of the coordinator's memory, beyond what every rule needs.
  std::uint64_t bytes_per_parameter = 0;
};

std::span<const VoteRuleType> vote_rule_types();
/// The row of vote_method().rule.
const VoteRuleType& vote_rule_type(const Job& job);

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
/// The controller that suits the job's rule, for a run that is at `replica`. See RunFacts for
/// `continues`.
std::unique_ptr<RateController> make_rate_controller(const Job& job, const Replica& replica,
                                                     bool continues = false);

}  // namespace signet
