#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "agent/trainer/side_by_side.hpp"
#include "agent/trainer/workspace.hpp"
#include "core/base/ids.hpp"
#include "core/data/sampler.hpp"
#include "core/data/summary.hpp"

namespace signet {

class Dataset;

/// Steps of SGD that an agent takes between two votes.
struct LocalSteps {
  std::size_t steps;
  double rate;
  std::size_t parts = 1;  ///< of each batch, which threads compute side by side
};

/// Gradients of local steps are clipped to this length, so that one learning rate suits all models.
/// Without it, the paper's network diverges on unequal data at a rate of 0.1.
inline constexpr double kLocalGradientMax = 10;

/// Starts at `parameters` ([dimension]), computes x -= rate g for the gradient g of successive
/// batches, and stores parameters - x of the trained parameters in space.change. Batch h of a round
/// is number round * steps + h of the sampler. `noise_seed` is for dropout. `space` must have room
/// for the threads of `side`, or for as many as there are parts.
/// Returns the loss of the first batch, at `parameters`; not finite if any loss or gradient was
/// not; space.batch.problem then says whether the data could not be read.
double walk(const LocalSteps& local, RoundId round, std::span<const float> parameters,
            const Dataset& data, const Normalisation& normalisation, std::uint64_t noise_seed,
            Sampler& sampler, Workspace& space, const SideBySide& side = {});

}  // namespace signet
