#include "core/export/divergence.hpp"

#include <algorithm>
#include <cmath>
#include <vector>

#include "core/base/check.hpp"
#include "core/base/random.hpp"

namespace signet {

bool has_diverged(const ModelView& model) {
  if (external_parameters(model.card.model) > 0) return false;
  // With a normalisation, targets have a size of about 10 at most. Without one, they may have any
  // size whose square is a float.
  const bool normalised = !model.card.normalisation.mean.empty() || model.card.scales_on_boards;
  const float limit = normalised ? 1e6F : 1e18F;
  const std::size_t count = model.card.inputs_count();
  std::vector<float> inputs(2 * count);
  Rng rng(1);
  for (std::size_t i = 0; i < count; ++i) {
    inputs[i] = rng.below(2) == 0 ? -1.0F : 1.0F;
    inputs[count + i] = -inputs[i];
  }
  auto network = Network::create(model.card.model);
  SIGNET_CHECK(network, "the model has a network");
  std::vector<float> outputs(2 * network->outputs_count());
  network->predict(model.parameters, inputs, outputs);
  return !std::ranges::all_of(outputs, [limit](float value) { return std::abs(value) <= limit; });
}

}  // namespace signet
