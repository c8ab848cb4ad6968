#include "core/data/training_draws.hpp"

#include <algorithm>
#include <numeric>
#include <utility>

namespace signet {
namespace {

std::uint64_t unlimited_repeats(std::uint64_t samples, std::uint64_t largest) {
  // A usual batch then has one or two samples of the class.
  constexpr std::uint64_t kOneIn = 32, kCountedMin = 10;
  if (samples == 0) return 1;
  return std::max<std::uint64_t>(1, largest / (kOneIn * std::max(samples, kCountedMin)));
}

}  // namespace

bool is_very_rare(std::uint64_t samples, std::uint64_t largest) {
  return unlimited_repeats(samples, largest) > 1;
}

std::vector<std::uint64_t> class_repeats(std::span<const std::uint64_t> samples) {
  const std::uint64_t largest = std::ranges::max(samples);
  std::vector<std::uint64_t> repeats;
  std::uint64_t given = 0, added = 0;
  for (const std::uint64_t count : samples) {
    repeats.push_back(unlimited_repeats(count, largest));
    given += count;
    added += count * (repeats.back() - 1);
  }
  const std::uint64_t added_max = given / 3;  // a quarter of the sum
  if (added > added_max)
    for (std::uint64_t& times : repeats) times = 1 + (times - 1) * added_max / added;
  return repeats;
}

TrainingDraws training_draws(std::span<const std::int32_t> labels, std::size_t classes,
                             std::vector<std::uint32_t> training) {
  std::vector<std::uint64_t> sizes(classes), trained(classes);
  if (labels.empty()) return {std::move(training), std::move(sizes)};
  const auto class_of = [&](std::size_t i) { return static_cast<std::size_t>(labels[i]); };
  for (std::size_t i = 0; i < labels.size(); ++i) ++sizes.at(class_of(i));
  for (const std::uint32_t sample : training) ++trained[class_of(sample)];
  if (training.empty()) trained = sizes;
  const std::vector<std::uint64_t> repeats = class_repeats(trained);
  if (std::ranges::max(repeats) == 1) return {std::move(training), std::move(sizes)};

  TrainingDraws draws{.samples = {}, .class_sizes = std::move(sizes)};
  for (std::size_t c = 0; c < classes; ++c) draws.class_sizes[c] *= repeats[c];
  draws.samples.reserve(static_cast<std::size_t>(
      std::inner_product(trained.begin(), trained.end(), repeats.begin(), std::uint64_t{0})));
  if (training.empty()) {
    training.resize(labels.size());
    std::iota(training.begin(), training.end(), std::uint32_t{0});
  }
  for (const std::uint32_t sample : training)
    draws.samples.insert(draws.samples.end(), static_cast<std::size_t>(repeats[class_of(sample)]),
                         sample);
  return draws;
}

}  // namespace signet
