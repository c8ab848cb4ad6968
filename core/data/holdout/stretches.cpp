#include "core/data/holdout/stretches.hpp"

#include <algorithm>
#include <cmath>
#include <set>

#include "core/base/margins.hpp"
#include "core/data/dataset.hpp"

namespace signet {

bool has_stretches(const Dataset& data) {
  return data.origins().stretch_ms > 0 && !data.origins().ms.empty();
}

bool has_long_recordings(const Dataset& data) {
  return !data.origins().recordings.empty();
}

std::int64_t stretch_of(const Dataset& data, std::size_t sample) {
  if (has_long_recordings(data))
    return static_cast<std::int64_t>(data.origins().recordings[sample]);
  const std::int64_t ms = data.origins().ms[sample], length = data.origins().stretch_ms;
  return ms / length - (ms % length < 0 ? 1 : 0);
}

std::vector<bool> held_by_stretches(const Dataset& data, double share) {
  // The multiples of the golden ratio spread evenly: with a share of 0.1, any 13 successive
  // stretches have a held one. A hash would often leave a short log without any.
  constexpr std::uint64_t kGoldenFraction = 0x9e3779b97f4a7c15;
  const SampleOrigins& origins = data.origins();
  const auto labels = data.labels();
  const auto class_of = [&labels](std::size_t i) { return static_cast<std::size_t>(labels[i]); };
  std::vector<std::int64_t> first_ms;
  for (std::size_t i = 0; i < labels.size(); ++i) {
    if (class_of(i) >= first_ms.size()) first_ms.resize(class_of(i) + 1, INT64_MAX);
    first_ms[class_of(i)] = std::min(first_ms[class_of(i)], origins.ms[i]);
  }
  std::vector<bool> held(data.size());
  for (std::size_t i = 0; i < held.size(); ++i) {
    const std::uint64_t fraction =
        static_cast<std::uint64_t>(stretch_of(data, i)) * kGoldenFraction;
    held[i] = static_cast<double>(fraction >> 11U) * 0x1p-53 < share &&
              (labels.empty() || origins.ms[i] >= first_ms[class_of(i)] + origins.stretch_ms);
  }
  return held;
}

std::int64_t stretch_length_for(std::span<const std::int64_t> times_ms) {
  constexpr std::size_t kStretchesMin = 25;
  for (std::int64_t seconds = 86'400; seconds > 0; seconds /= 2) {
    std::set<std::int64_t> stretches;
    for (const std::int64_t ms : times_ms) {
      stretches.insert(ms / (1000 * seconds));
      if (stretches.size() == kStretchesMin) return 1000 * seconds;
    }
  }
  return 0;
}

bool is_lead_unclear(const ErrorsByStretch& stretches) {
  StretchErrors all;
  for (const auto& [number, one] : stretches)
    all = {all.samples + one.samples, all.model + one.model, all.trivial + one.trivial};
  if (!(all.trivial > 0)) return false;
  const double lead = all.trivial - all.model;
  double squares = 0;
  for (const auto& [number, one] : stretches)
    squares += std::pow(one.trivial - one.model - lead * one.samples / all.samples, 2);
  const auto count = static_cast<double>(stretches.size());
  return count < 2 || !is_clear_lead(lead, std::sqrt(squares * count / (count - 1)));
}

}  // namespace signet
