// The voting method of a run follows from several keys of its job, and only vote_method() combines
// them. core/rules/table.cpp has a row with the properties of each rule, and docs/voting.md has the
// formulas.
#pragma once

#include <cstddef>

#include "core/job/job.hpp"
#include "core/optim/rate_controller.hpp"

namespace signet {

enum class RuleKind {
  Majority,           ///< Algorithm 1 of the paper: data.distribution = "equal"
  WeightedMajority,   ///< with weights that are learned from mismatches: vote.weights = "mismatch"
  MajorityThenCarry,  ///< the default: the majority, and a carry as soon as the boards disagree
  Carry,    ///< agents carry over what their signs leave out: vote.feedback = "carry", or privacy
  Rotated,  ///< a carry with local steps and rotated signs: vote.feedback = "rotated"
};

struct VoteMethod {
  RuleKind rule = RuleKind::Majority;
  VotesOn votes_on = VotesOn::Gradients;
  std::size_t local_steps = 1;  ///< batches for each vote
  /// The model is external, and no key rules out Job::orthogonal. Rotated votes on a built-in model
  /// always have that outcome, without the key.
  bool may_orthogonalise = false;
  bool has_default_decay = false;  ///< see default_weight_decay()

  /// True if agents measure the smoothness of an external model, which is the default. They learn
  /// that from VoteTerms::secant, and not from their job.
  bool probes() const { return votes_on == VotesOn::ProbedGradients; }
};

/// Of conflicting keys, which check_job() refuses, vote.feedback decides.
VoteMethod vote_method(const Job& job);

/// The value of data.distribution that describes the method of `job`. A job that omits the key
/// (`is_given` is false) also has "equal" if its rate or its ties are made for the plain majority.
Distribution distribution_of(Job job, bool is_given);

/// `job` with a carry from the first round, if it would otherwise wait for its boards to disagree.
Job with_carry(Job job);

}  // namespace signet
