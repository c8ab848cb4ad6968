#include "simulation/baselines/changes.hpp"

#include <algorithm>
#include <cmath>
#include <limits>

#include "core/base/random.hpp"

namespace signet {

namespace {

constexpr std::uint64_t kChangeCoin = 0x6c6965;  // separates the noise from other random numbers
constexpr std::size_t kCombined = 4096;          // coordinates that a thread combines at a time
constexpr std::size_t kTrimmedPart = 5;          // one in so many is left out at each end
constexpr double kBiasFactor = 100;              // changes have no size limit

void reverse(std::vector<float>& values) {
  for (float& value : values) value = -value;
}

/// Normal noise with the same root mean square.
void become_noise(std::vector<float>& values, std::uint64_t seed) {
  double squares = 0;
  for (const float value : values) squares += double{value} * double{value};
  const double size = std::sqrt(squares / static_cast<double>(values.size()));
  Rng rng(seed);
  for (float& value : values) value = static_cast<float>(size * rng.normal());
}

void become_constant(std::vector<float>& values, double factor) {
  double sum = 0;
  for (const float value : values) sum += std::abs(double{value});
  std::ranges::fill(values, static_cast<float>(factor * sum / static_cast<double>(values.size())));
}

/// The mean of the sorted `values` without `left_out` at each end.
float middle_mean(std::span<const float> values, std::size_t left_out) {
  double sum = 0;
  for (const float value : values.subspan(left_out, values.size() - 2 * left_out))
    sum += double{value};
  return static_cast<float>(sum / static_cast<double>(values.size() - 2 * left_out));
}

void weighted_mean(std::span<const Change> changes, std::size_t first, std::span<float> into) {
  std::ranges::fill(into, 0.0F);
  for (const Change& change : changes)
    for (std::size_t i = 0; i < into.size(); ++i)
      into[i] += change.weight * change.values[first + i];
}

void middle_means(std::span<const Change> changes, std::size_t left_out, std::size_t first,
                  std::span<float> into) {
  std::vector<float> values(changes.size());
  for (std::size_t i = 0; i < into.size(); ++i) {
    for (std::size_t j = 0; j < changes.size(); ++j) {
      const float value = changes[j].values[first + i];
      values[j] = std::isnan(value) ? std::numeric_limits<float>::infinity() : value;
    }
    std::ranges::sort(values);
    into[i] = middle_mean(values, left_out);
  }
}

}  // namespace

FalseChanges::FalseChanges(const LiarSpec& spec, std::size_t agents, std::uint64_t seed)
    : kind_(spec.kind), seed_(mix(seed, kChangeCoin)), first_(agents - count_liars(spec, agents)) {}

void FalseChanges::apply(RoundId round, std::span<Change> changes) const {
  const Change* leader = nullptr;
  for (Change& change : changes) {
    if (change.agent < first_) continue;
    switch (kind_) {
      case LieKind::Reverse:
      case LieKind::Flip: reverse(change.values); break;
      case LieKind::Random:
        become_noise(change.values, mix(mix(seed_, change.agent), round.value));
        break;
      case LieKind::Constant: become_constant(change.values, 1); break;
      case LieKind::Bias: become_constant(change.values, kBiasFactor); break;
      case LieKind::Collude:
        if (leader != nullptr) {
          change.values = leader->values;
        } else {
          reverse(change.values);
          leader = &change;
        }
        break;
      case LieKind::Boast: break;  // refused by check()
    }
  }
}

void combine(Combine how, std::span<const Change> changes, Pool& pool, std::span<float> into) {
  const std::size_t agents = changes.size();
  const std::size_t left_out = how == Combine::Median ? (agents - 1) / 2 : agents / kTrimmedPart;
  pool.run(
      (into.size() + kCombined - 1) / kCombined, [&](std::size_t block, std::size_t /*worker*/) {
        const std::size_t first = block * kCombined;
        const std::span<float> part = into.subspan(first, std::min(kCombined, into.size() - first));
        if (how == Combine::Mean)
          weighted_mean(changes, first, part);
        else
          middle_means(changes, left_out, first, part);
      });
}

}  // namespace signet
