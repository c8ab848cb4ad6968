#include "agent/trainer/batch_gradient.hpp"

#include <algorithm>
#include <functional>

#include "core/base/random.hpp"
#include "core/data/dataset.hpp"
#include "core/signs/lane_sum.hpp"

namespace signet {

void StepGradient::add(double share, std::span<const float> part, bool is_last) {
  const auto factor = static_cast<float>(share / scale);
  for (std::size_t at = 0; at < values.size(); at += kLaneSumBlock) {
    const auto block = values.subspan(at, std::min(kLaneSumBlock, values.size() - at));
    if (!part.empty())
      for (std::size_t i = 0; i < block.size(); ++i) block[i] += factor * part[at + i];
    if (is_last) squares += sum_of_squares(block);
  }
}

BatchGradient::BatchGradient(const Dataset& data, const Normalisation& normalisation,
                             std::size_t parts, Workspace& space, const SideBySide& side)
    : data_(data),
      normalisation_(normalisation),
      parts_(parts),
      space_(space),
      side_(side),
      sum_(parts > 1 ? space.network.trained_count() : 0) {}

StepGradient BatchGradient::compute(std::span<const std::size_t> drawn, std::span<const float> x,
                                    std::uint64_t seed) {
  const std::size_t parts = std::min(parts_, drawn.size());
  const auto begin_of = [&](std::size_t part) { return part * drawn.size() / parts; };
  const auto samples_of = [&](std::size_t part) {
    return drawn.subspan(begin_of(part), begin_of(part + 1) - begin_of(part));
  };
  const auto share_of = [&](std::size_t part) {
    return static_cast<double>(samples_of(part).size()) / static_cast<double>(drawn.size());
  };
  StepGradient sum;
  sum.values = parts > 1 ? std::span(sum_) : space_.gradient();
  sum.scale = share_of(0);
  const auto compute_part = [&](std::size_t part, std::size_t thread) {
    GradientSpace& own = space_.of_thread(thread);
    data_.gather(samples_of(part), normalisation_, own.batch);
    own.loss =
        own.network.loss_and_gradient(x, own.batch.view(), parts > 1 ? mix(seed, part) : seed,
                                      part == 0 ? sum.values : own.gradient());
  };
  const auto merge = [&](std::size_t part, std::size_t thread) {
    GradientSpace& own = space_.of_thread(thread);
    sum.loss += share_of(part) * own.loss;
    if (spread_ != nullptr) sum.spread += share_of(part) * spread_->of(own.batch.view());
    sum.add(share_of(part), part == 0 ? std::span<float>() : own.gradient(), part + 1 == parts);
    if (sum.problem.empty()) sum.problem = own.batch.problem;
  };
  side_.run(parts, std::cref(compute_part), std::cref(merge));
  return sum;
}

}  // namespace signet
