#include "core/vote/disagreement.hpp"

#include <algorithm>
#include <cstddef>

#include "core/vote/majority_tally.hpp"

namespace signet {

float OwnAgreement::add(std::span<const float> even, std::span<const float> odd, float momentum,
                        bool decays) {
  even_.resize(even.size());
  odd_.resize(odd.size());
  const auto sign = [](float value) { return (value > 0 ? 1 : 0) - (value < 0 ? 1 : 0); };
  int products = 0;
  for (std::size_t i = 0; i < even_.size(); ++i) {
    even_[i] = momentum * even_[i] + (1 - momentum) * even[i];
    odd_[i] = momentum * odd_[i] + (1 - momentum) * odd[i];
    products += decays && even_[i] == 0 && odd_[i] == 0 ? 1 : sign(even_[i]) * sign(odd_[i]);
  }
  return static_cast<float>(products) / static_cast<float>(even_.size());
}

void Disagreement::add(std::span<const Voter> voters) {
  if (voters.size() < 2) return;
  double sum = 0, most = -1;
  for (const Voter& voter : voters) {
    sum += double{voter.own_agreement};
    most = std::max(most, double{voter.own_agreement});
  }
  // A few pairs are enough, because each round takes other ones.
  const std::size_t count = voters.size(), pairs = std::min<std::size_t>(count, 8);
  const auto distance = static_cast<std::size_t>(1 + rounds % (count - 1));
  std::uint64_t different = 0;
  for (std::size_t pair = 0; pair < pairs; ++pair) {
    const auto first = static_cast<std::size_t>((rounds * pairs + pair) % count);
    different += mismatch(*voters[first].signs, *voters[(first + distance) % count].signs, {}, {});
  }
  const double compared =
      static_cast<double>(pairs) * static_cast<double>(voters.front().signs->dimension());
  const auto memory = static_cast<double>(std::min(++rounds, kRounds));
  own += (sum / static_cast<double>(count) - own) / memory;
  highest += (most - highest) / memory;
  between += (1 - 2 * static_cast<double>(different) / compared - between) / memory;
}

}  // namespace signet
