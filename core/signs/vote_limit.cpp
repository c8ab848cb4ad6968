#include "core/signs/vote_limit.hpp"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <cstdint>

#include "core/base/digest.hpp"

namespace signet {

namespace {

constexpr std::size_t kSampledPairs = 1024;
constexpr int kScalingSteps = 3;

/// Mean of min(|p|, `most`).
double mean_up_to(std::span<const float> change, float most) {
  double sum = 0;
  for (const float value : change) sum += double{std::min(std::abs(value), most)};
  return sum / static_cast<double>(change.size());
}

}  // namespace

// The size is a concave function of the factor, so that each step stays within the limit.
void limit_vote(std::span<float> change, float range) {
  const double allowed = kVoteSizeMax * double{range};
  if (change.empty() || mean_up_to(change, range) <= allowed) return;
  double factor = allowed / mean_up_to(change, HUGE_VALF);
  for (int step = 0; step < kScalingSteps; ++step)
    factor = allowed / mean_up_to(change, range / static_cast<float>(factor));
  for (float& value : change) value *= static_cast<float>(factor);
}

bool exceeds_limit(const SignVector& signs, const SignVector& abstained, const CommonNoise& noise) {
  const std::uint64_t pairs = signs.dimension() / 2;
  const std::uint64_t sampled = std::min<std::uint64_t>(pairs, kSampledPairs);
  // The sample depends on all signs, so that a liar cannot be honest at its coordinates alone.
  const std::uint64_t choice = digest(signs.bytes());
  const auto words = signs.words(), none = abstained.words();
  std::uint64_t differing = 0;
  for (std::uint64_t k = 0; k < sampled; ++k) {
    const auto pair =
        static_cast<std::size_t>(sampled == pairs ? k : (mix(choice, k) >> 32U) * pairs >> 32U);
    const auto [first, second] = noise.at(pair);
    const std::size_t word = pair / 32, bit = pair % 32 * 2;
    Word other = (words[word] >> bit) ^ ((first >= 0 ? 1U : 0U) | (second >= 0 ? 2U : 0U));
    if (!abstained.empty()) other |= none[word] >> bit;
    differing += (other & 1U) + ((other >> 1U) & 1U);
  }
  // Hoeffding's inequality for n terms in [0, 2]: an excess of sqrt(28 n) has a probability below
  // e^-14. Sampling adds less variance than this bound allows for.
  const auto n = static_cast<double>(sampled);
  const double excess = static_cast<double>(differing) - kVoteSizeMax * n;
  return excess > 0 && excess * excess > 28 * n;
}

}  // namespace signet
