// The votes of private jobs.
#include <utility>

#include "agent/trainer/learner.hpp"
#include "agent/trainer/private_gradient.hpp"

namespace signet {

Result<Learner> Learner::without_data(const Job& job, const std::string& agent_name) {
  SIGNET_CHECK(job.privacy.enabled(), "only private votes can do without data");
  const bool classifies = job.model.loss == LossKind::SoftmaxCrossEntropy;
  // One sample that is never drawn. It has the columns of real data, and so fails the same checks.
  const std::size_t columns = columns_count(job);
  Dataset sample(
      {columns}, std::vector<float>(columns), std::vector<std::int32_t>(classifies ? 1 : 0),
      std::vector<float>(job.data.target_columns.size()), {.columns = named_features(job.data)});
  const auto network = Network::create(job.model);
  if (!network) return network.error();
  Learner learner(job, agent_name, std::make_shared<const Dataset>(std::move(sample)),
                  network->trained_count());
  learner.privacy_->has_data = false;
  return learner;
}

void Learner::charge_to(std::shared_ptr<PrivacyBudget> budget) {
  if (privacy_) privacy_->budget = std::move(budget);
}

void Learner::use_run(RunId run) {
  if (privacy_) privacy_->run = run;
}

const Contribution& Learner::learn_privately(RoundId round, std::span<const float> parameters,
                                             Workspace& space) {
  Privacy& privacy = *privacy_;
  Contribution& c = contribution_;
  const Status paid = privacy.budget->charge(privacy.run, round, privacy.plan);
  c.epsilon = privacy.plan.epsilon_after(privacy.budget->used());
  c.finite = static_cast<bool>(paid);
  if (!paid) {
    c.cause = paid.error().cause;
    c.reason = paid.error().message;
    return c;
  }
  const PrivateGradient gradient =
      private_gradient(privacy.plan.mechanism, job_.model, parameters, {data(), normalisation_},
                       privacy.random, space, parts_);
  c.samples = gradient.samples;
  c.loss = gradient.loss;
  c.reason = gradient.problem;
  c.local = coarse_mean_square(gradient.values);
  encoder_->encode(gradient.values, seed_of(round), c);
  return c;
}

}  // namespace signet
