#include "core/job/short_run.hpp"

#include <algorithm>
#include <cstdint>

#include "core/job/vote_method.hpp"

namespace signet {

namespace {

constexpr std::uint64_t kUsualRounds = 200;

bool may_hasten(const Job& job) {
  return job.stop.rounds < kUsualRounds && job.start.empty() &&
         vote_method(job).rule != RuleKind::Rotated &&
         job.rate.controller == ControllerKind::Guarded && job.rate.horizon == Horizon::Rounds;
}

}  // namespace

Job with_short_run_defaults(Job job, std::size_t dimension) {
  constexpr double kHasteMax = 5;
  if (!may_hasten(job)) return job;
  const double haste =
      std::min(static_cast<double>(kUsualRounds) / static_cast<double>(job.stop.rounds), kHasteMax);
  if (job.momentum_follows) job.training.momentum = 1 - (1 - TrainingSpec().momentum) * haste;
  // The guarded rate follows 1 / sqrt(L), so it grows by `haste`.
  if (job.smoothness_follows)
    job.rate.smoothness = static_cast<double>(dimension) / (haste * haste);
  return job;
}

}  // namespace signet
