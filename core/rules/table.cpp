#include "core/rules/table.hpp"

#include <algorithm>
#include <array>

#include "core/optim/start_size.hpp"
#include "core/rules/tensor_shapes.hpp"
#include "core/signs/rotation.hpp"

namespace signet {

namespace {

VotesOn votes_on(const Job& job) {
  if (job.privacy.enabled()) return VotesOn::NoisedGradients;
  if (rotates_votes(job)) return VotesOn::RotatedChanges;
  if (vote_plan(job).local_steps <= 1)
    return probes_trainers(job) ? VotesOn::ProbedGradients : VotesOn::Gradients;
  const bool feedback = std::ranges::any_of(vote_rule_types(), [&](const VoteRuleType* type) {
    return type->has_feedback && type->used_by(job);
  });
  return feedback ? VotesOn::ChangesWithFeedback : VotesOn::Changes;
}

StartKind start_kind(const Job& job) {
  if (job.start.empty()) return StartKind::Random;
  return kCarryRule.used_by(job) ? StartKind::GivenWithCarry : StartKind::Given;
}

}  // namespace

std::span<const VoteRuleType* const> vote_rule_types() {
  // Rules that count come before those that wrap them. Saved states depend on this order.
  static constexpr std::array kTypes{&kMajorityRule, &kRemainderRule, &kCarryRule, &kRotatedRule,
                                     &kLearnedWeightsRule};
  return kTypes;
}

Result<Job> with_outcome_for(Job job, const SharedTensors& tensors) {
  if (job.outcome_follows) job.orthogonal = may_orthogonalise(job);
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
  if (rotates_votes(job) && external_parameters(job.model) == 0) return shapes_of_layers(job.model);
  return job.orthogonal ? shapes_of_tensors(tensors) : Matrices();
}

std::size_t vote_dimension(const Job& job, std::size_t dimension) {
  return rotates_votes(job) ? rotated_count(dimension) : dimension;
}

std::unique_ptr<VoteRule> make_vote_rule(const Job& job, std::size_t dimension,
                                         const SharedTensors& tensors) {
  std::unique_ptr<VoteRule> rule;
  for (const VoteRuleType* type : vote_rule_types())
    if (type->used_by(job)) type->rule(job, dimension, matrices_of(job, tensors), rule);
  return rule;
}

std::unique_ptr<VoteEncoder> make_vote_encoder(const Job& job, std::size_t dimension) {
  std::unique_ptr<VoteEncoder> encoder;
  for (const VoteRuleType* type : vote_rule_types())
    if (type->encoder != nullptr) type->encoder(job, dimension, encoder);
  return encoder;
}

std::unique_ptr<RateController> make_rate_controller(const Job& job, const Replica& replica,
                                                     bool continues) {
  return RateController::create(
      job.rate, replica.signs_count(), job.stop.rounds,
      {.parameter_rms = start_size(replica.parameters(), replica.frozen()),
       .votes = votes_on(job),
       .start = start_kind(job),
       .agents = job.round.agents,
       .continues = continues});
}

}  // namespace signet
