#include "simulation/scores.hpp"

#include <algorithm>
#include <string>

#include "agent/trainer/held_out.hpp"
#include "coordinator/results/quality_watch.hpp"

namespace signet {

void HeldOutScorer::add(std::size_t board, std::span<const float> parameters,
                        const Normalisation& normalisation) {
  constexpr std::size_t kBatchValues = 1 << 18;
  const ReadyBoard& ready = fleet_.boards[board];
  const std::span<const std::uint32_t> held = ready.split.held;
  if (held.empty()) return;
  const Dataset& data = *ready.data;
  const std::size_t most = std::max<std::size_t>(1, kBatchValues / data.features_count());
  GradientSpace space(job_.model);
  HoldoutSums sums = measure_trivial(held, data, normalisation, job_.model.loss);
  for (std::size_t first = 0; first < held.size(); first += most)
    sums.add(measure_held_out(held.subspan(first, std::min(most, held.size() - first)), data,
                              normalisation, parameters, job_.model.loss, space));
  boards_[ready.name] = {held.size(), std::move(sums)};
}

Quality HeldOutScorer::quality() const {
  if (boards_.empty()) return {};
  Quality quality =
      held_out_quality(job_, pool_holdouts(job_.model.loss, boards_), fleet_.normalisation);
  if (boards_.size() > 1) {
    const WorstBoard worst = find_worst_board(job_.model.loss, boards_);
    quality.worst_board = worst.name;
    quality.worst = worst.score;
  }
  return quality;
}

}  // namespace signet
