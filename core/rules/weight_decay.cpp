#include "core/rules/weight_decay.hpp"

#include <algorithm>
#include <cstddef>

#include "core/job/vote_method.hpp"

namespace signet {

float default_weight_decay(const Job& job, double samples) {
  // Small data sets overfit sooner. In an endless run, growing parameters would adapt ever more
  // slowly to new data.
  constexpr double kPrior = 3, kMost = 1e-3, kLeastOfEndless = 1e-4;
  if (!vote_method(job).has_default_decay || job.training.weight_decay || !job.start.empty())
    return 0;
  const double least = job.rate.horizon == Horizon::Open ? kLeastOfEndless : 0;
  // Ramps give each input several weights, with which a network overfits sooner.
  const bool has_ramps =
      std::ranges::count(job.model.layers, LayerKind::Ramps, &LayerSpec::kind) > 0;
  const double decay = std::clamp(kPrior / std::max(samples, 1.0), least, kMost);
  return static_cast<float>(has_ramps ? 2 * decay : decay);
}

WeightDecay::WeightDecay(const Job& job) : of_job_(job.training.weight_decay) {
  use_terms({});
}

void WeightDecay::use_terms(const VoteTerms& terms) {
  factor_ = static_cast<float>(of_job_.value_or(double{terms.weight_decay}));
}

void WeightDecay::add_to(std::span<float> vector, std::span<const float> parameters,
                         const FrozenPart& frozen) const {
  if (!(factor_ > 0)) return;
  frozen.for_each_trained(
      parameters.size(),
      [&, factor = factor_](std::size_t offset, std::size_t place, std::size_t size) {
        for (std::size_t i = 0; i < size; ++i) vector[place + i] += factor * parameters[offset + i];
      });
}

}  // namespace signet
