#include "coordinator/round/admission/agents_job.hpp"

#include <utility>

namespace signet {

namespace {

/// The terms of each round tell agents when their trainers are to measure the smoothness.
Job without_trainer_probes(Job job) {
  if (probes_trainers(job)) job.rate.smoothness = ByDimension{};
  return job;
}

}  // namespace

std::string text_for_offer(Job job) {
  return canonical_text_for_offer(without_trainer_probes(std::move(job)));
}

std::string text_for_agents(Job job) {
  // A starting model is not whitened, so the boards keep their directions to themselves.
  if (!job.start.empty() && job.normalise == Normalise::Whiten) job.normalise = Normalise::Feature;
  if (job.distribution == Distribution::Auto) job = decided(std::move(job), Distribution::Equal);
  return canonical_text_for_run(without_trainer_probes(std::move(job)));
}

}  // namespace signet
