#include "core/vote/class_separation.hpp"

#include <cmath>
#include <cstddef>
#include <set>

namespace signet {

std::optional<double> class_separation(std::span<const std::vector<std::uint32_t>> samples) {
  std::vector<double> all;  // samples of each class
  double total = 0;         // samples
  double equal_within = 0;  // mean probability of one class, each data set weighted by its size
  double weight_within = 0;
  double squares_within = 0;  // sum over data sets and classes of n^2
  double sizes_squared = 0;
  std::size_t filled = 0;
  for (const std::vector<std::uint32_t>& own : samples) {
    double size = 0, pairs = 0;
    if (all.size() < own.size()) all.resize(own.size());
    for (std::size_t c = 0; c < own.size(); ++c) {
      const auto n = static_cast<double>(own[c]);
      size += n;
      pairs += n * (n - 1);
      squares_within += n * n;
      all[c] += n;
    }
    total += size;
    sizes_squared += size * size;
    filled += size > 0 ? 1U : 0U;
    if (size < 2) continue;
    equal_within += pairs / (size - 1);
    weight_within += size;
  }
  double squares = 0;
  for (const double n : all) squares += n * n;
  const double pairs_between = total * total - sizes_squared;
  if (filled < 2 || weight_within == 0) return std::nullopt;
  const double within = equal_within / weight_within;
  const double between = (squares - squares_within) / pairs_between;
  if (between >= 1) return std::nullopt;
  return (within - between) / (1 - between);
}

double separation_by_chance(std::span<const std::vector<std::uint32_t>> samples) {
  std::set<std::size_t> classes;
  double total = 0, sizes_squared = 0, filled = 0;
  for (const std::vector<std::uint32_t>& own : samples) {
    double size = 0;
    for (std::size_t c = 0; c < own.size(); ++c) {
      size += static_cast<double>(own[c]);
      if (own[c] > 0) classes.insert(c);
    }
    total += size;
    sizes_squared += size * size;
    filled += size > 0 ? 1 : 0;
  }
  // The effective size of unequal groups, as in the analysis of variance.
  const double n = (total - sizes_squared / total) / (filled - 1);
  return std::sqrt(2 / ((filled - 1) * static_cast<double>(classes.size() - 1))) / n;
}

}  // namespace signet
