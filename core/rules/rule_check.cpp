#include "core/rules/rule_check.hpp"

#include <algorithm>

namespace signet {

namespace {

/// For each of sums.size() coordinates, adds `weight` if it is set in `up`, and subtracts it if it
/// is set in `down`.
void add_up(int weight, std::uint32_t up, std::uint32_t down, std::span<int> sums) {
  for (std::uint32_t b = 0; b < sums.size(); ++b)
    sums[b] += weight * (static_cast<int>((up >> b) & 1U) - static_cast<int>((down >> b) & 1U));
}

}  // namespace

std::vector<int> CheckedRound::sums() const {
  const std::size_t d = signs->dimension();
  constexpr std::size_t kStep = 32;
  std::vector<int> all(d, 0);
  for (const Voter* voter : voters) {
    for (std::size_t at = 0; at < d; at += kStep) {
      const auto up = static_cast<std::uint32_t>(voter->signs.words()[at / 64] >> at % 64);
      const Word none = voter->abstained.empty() ? 0 : voter->abstained.words()[at / 64];
      const auto counts = ~static_cast<std::uint32_t>(none >> at % 64);
      add_up(voter->weight, up & counts, ~up & counts,
             std::span(all).subspan(at, std::min(kStep, d - at)));
    }
  }
  return all;
}

}  // namespace signet
