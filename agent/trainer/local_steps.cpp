#include "agent/trainer/local_steps.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <functional>
#include <limits>
#include <string>
#include <vector>

#include "core/base/random.hpp"
#include "core/data/dataset.hpp"

namespace signet {

namespace {

constexpr std::size_t kBlock = 4096, kLanes = 16;

/// The sum of squares of a block, added in lanes for speed.
double squares_of(std::span<const float> block) {
  std::array<float, kLanes> lanes{};
  std::size_t i = 0;
  for (; i + kLanes <= block.size(); i += kLanes)
    for (std::size_t lane = 0; lane < kLanes; ++lane)
      lanes[lane] += block[i + lane] * block[i + lane];
  for (; i < block.size(); ++i) lanes[i % kLanes] += block[i] * block[i];
  double sum = 0;
  for (const float lane : lanes) sum += double{lane};
  return sum;
}

/// The gradient of a batch is scale * values.
struct StepGradient {
  std::span<float> values;
  double scale = 1;
  double squares = 0;  ///< of the values
  double loss = 0;
  std::string problem;  ///< why data could not be read; "" if there was no problem

  double length() const { return scale * std::sqrt(squares); }

  /// Adds share * part, if there is a part. After the last one, also sums the squares while each
  /// block is in the cache; blocks keep that sum precise.
  void add(double share, std::span<const float> part, bool is_last) {
    const auto factor = static_cast<float>(share / scale);
    for (std::size_t at = 0; at < values.size(); at += kBlock) {
      const auto block = values.subspan(at, std::min(kBlock, values.size() - at));
      if (!part.empty())
        for (std::size_t i = 0; i < block.size(); ++i) block[i] += factor * part[at + i];
      if (is_last) squares += squares_of(block);
    }
  }
};

/// Gradients of whole batches, whose parts are computed side by side. Other threads wait while one
/// adds a part, so that the first part is computed in the memory of the sum.
class BatchGradient {
 public:
  BatchGradient(const Dataset& data, const Normalisation& normalisation, std::size_t parts,
                Workspace& space, const SideBySide& side)
      : data_(data),
        normalisation_(normalisation),
        parts_(parts),
        space_(space),
        side_(side),
        sum_(parts > 1 ? space.network.trained_count() : 0) {}

  /// The values are valid until the next call.
  StepGradient compute(std::span<const std::size_t> drawn, std::span<const float> x,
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
      sum.add(share_of(part), part == 0 ? std::span<float>() : own.gradient(), part + 1 == parts);
      if (sum.problem.empty()) sum.problem = own.batch.problem;
    };
    side_.run(parts, std::cref(compute_part), std::cref(merge));
    return sum;
  }

 private:
  const Dataset& data_;
  const Normalisation& normalisation_;
  std::size_t parts_;
  Workspace& space_;
  const SideBySide& side_;
  std::vector<float> sum_;  // of the parts; empty if there is only one
};

}  // namespace

double walk(const LocalSteps& local, RoundId round, std::span<const float> parameters,
            const Dataset& data, const Normalisation& normalisation, std::uint64_t noise_seed,
            Sampler& sampler, Workspace& space, const SideBySide& side) {
  const FrozenPart& frozen = space.network.frozen();
  std::vector<float>& x = space.change;
  x.assign(parameters.begin(), parameters.end());
  BatchGradient batch(data, normalisation, local.parts, space, side);
  double first_loss = 0;
  for (std::size_t step = 0; step < local.steps; ++step) {
    const RoundId draw{round.value * local.steps + step};
    const StepGradient gradient = batch.compute(sampler.draw(draw), x, mix(noise_seed, step));
    if (step == 0) first_loss = gradient.loss;
    const double norm = gradient.length();
    if (!std::isfinite(gradient.loss) || !std::isfinite(norm)) {
      space.batch.problem = gradient.problem;
      return std::numeric_limits<double>::quiet_NaN();
    }
    const auto rate =
        static_cast<float>(gradient.scale * local.rate / std::max(1.0, norm / kLocalGradientMax));
    frozen.for_each_trained(x.size(), [&](std::size_t offset, std::size_t place, std::size_t size) {
      for (std::size_t i = 0; i < size; ++i) x[offset + i] -= rate * gradient.values[place + i];
    });
  }
  // Changes are moved to the front, so that they never overwrite parameters that are still needed.
  frozen.for_each_trained(x.size(), [&](std::size_t offset, std::size_t place, std::size_t size) {
    for (std::size_t i = 0; i < size; ++i) x[place + i] = parameters[offset + i] - x[offset + i];
  });
  x.resize(space.network.trained_count());
  return first_loss;
}

}  // namespace signet
