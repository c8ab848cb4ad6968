#include "core/rules/table.hpp"

#include <algorithm>
#include <array>

#include "core/optim/start_size.hpp"
#include "core/rules/makers.hpp"
#include "core/rules/tensor_shapes.hpp"
#include "core/signs/rotation.hpp"

namespace signet {

namespace {

// Agents are told "equal" for a job with "auto", and learn of a carry from the terms of a round.
// The plain majority therefore has the encoder with a carry, too.
constexpr std::array kRuleTypes{VoteRuleType{.kind = RuleKind::Majority,
                                             .name = "majority",
                                             .example = "data.distribution = \"equal\"\n",
                                             .rule = make_majority_rule,
                                             .encoder = make_carry_encoder},
                                VoteRuleType{.kind = RuleKind::WeightedMajority,
                                             .name = "weighted majority",
                                             .example = "vote.weights = \"mismatch\"\n",
                                             .rule = make_weighted_rule,
                                             .encoder = make_gradient_encoder},
                                VoteRuleType{.kind = RuleKind::MajorityThenCarry,
                                             .name = "majority",
                                             .example = "data.distribution = \"auto\"\n",
                                             .rule = make_carry_rule,
                                             .encoder = make_carry_encoder,
                                             .suits_unequal_data = true,
                                             .given_start = StartKind::GivenWithCarry},
                                VoteRuleType{.kind = RuleKind::Carry,
                                             .name = "majority",
                                             .example = "vote.feedback = \"carry\"\n",
                                             .rule = make_carry_rule,
                                             .encoder = make_carry_encoder,
                                             .suits_unequal_data = true,
                                             .given_start = StartKind::GivenWithCarry},
                                VoteRuleType{.kind = RuleKind::Rotated,
                                             .name = "rotated votes",
                                             .example = "vote.feedback = \"rotated\"\n",
                                             .rule = make_rotated_rule,
                                             .encoder = make_rotated_encoder,
                                             .suits_unequal_data = true,
                                             .takes_steps = true,
                                             .rotates = true,
                                             .has_receipts = true,
                                             .bytes_per_parameter = 16}};

}  // namespace

std::span<const VoteRuleType> vote_rule_types() {
  return kRuleTypes;
}

const VoteRuleType& vote_rule_type(const Job& job) {
  const auto* found = std::ranges::find(kRuleTypes, vote_method(job).rule, &VoteRuleType::kind);
  SIGNET_CHECK(found != kRuleTypes.end(), "each rule has a row");
  return *found;
}

Result<Job> with_outcome_for(Job job, const SharedTensors& tensors) {
  if (job.outcome_follows) job.orthogonal = vote_method(job).may_orthogonalise;
  const auto is_matrix = [](MatrixSize size) { return size.rows > 1 && size.columns > 1; };
  if (!job.orthogonal || std::ranges::any_of(matrices_of(job, tensors), is_matrix)) return job;
  if (!job.outcome_follows)
    return Error{
        ErrorKind::Mismatch,
        "vote.outcome: is \"orthogonal\", but model.start has no named tensor with several rows "
        "and columns; remove the key, or save the model's tensors with their shapes"};
  job.orthogonal = false;
  return job;
}

Matrices matrices_of(const Job& job, const SharedTensors& tensors) {
  if (vote_rule_type(job).rotates && external_parameters(job.model) == 0)
    return shapes_of_layers(job.model);
  return job.orthogonal ? shapes_of_tensors(tensors) : Matrices();
}

std::size_t vote_dimension(const Job& job, std::size_t dimension) {
  return vote_rule_type(job).rotates ? rotated_count(dimension) : dimension;
}

std::unique_ptr<VoteRule> make_vote_rule(const Job& job, std::size_t dimension,
                                         const SharedTensors& tensors) {
  return vote_rule_type(job).rule(job, dimension, matrices_of(job, tensors));
}

std::unique_ptr<VoteEncoder> make_vote_encoder(const Job& job, std::size_t dimension) {
  return vote_rule_type(job).encoder(job, dimension);
}

std::unique_ptr<RateController> make_rate_controller(const Job& job, const Replica& replica,
                                                     bool continues) {
  return RateController::create(
      job.rate, replica.signs_count(), job.stop.rounds,
      {.parameter_rms = start_size(replica.parameters(), replica.frozen()),
       .votes = vote_method(job).votes_on,
       .start = job.start.empty() ? StartKind::Random : vote_rule_type(job).given_start,
       .continues = continues});
}

}  // namespace signet
