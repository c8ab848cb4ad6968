#include "coordinator/round/admission/agents_job.hpp"

#include <utility>

#include "core/job/vote_method.hpp"

namespace signet {

namespace {

/// The terms of each round tell agents when their trainers are to measure the smoothness.
Job without_trainer_probes(Job job) {
  if (vote_method(job).probes()) job.rate.smoothness = ByDimension{};
  return job;
}

}  // namespace

std::string text_for_offer(Job job) {
  return canonical_text_for_offer(without_trainer_probes(std::move(job)));
}

std::string text_for_agents(Job job) {
  // A starting model is not whitened, so the boards keep their directions to themselves.
  if (!job.start.empty() && job.normalise == Normalise::Whiten) job.normalise = Normalise::Feature;
  job.distribution = Distribution::Equal;  // the terms of a round announce a carry
  return canonical_text_for_run(without_trainer_probes(std::move(job)));
}

}  // namespace signet
