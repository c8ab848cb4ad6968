#include "core/signs/vote_limit.hpp"

#include <algorithm>
#include <cmath>
#include <vector>

#include "core/signs/noisy_signs.hpp"
#include "tests/support/catch.hpp"

namespace signet::vote_limit_test {

/// Values of about `size`, some of them much larger.
std::vector<float> change_of(std::size_t dimension, double size, Rng& rng) {
  std::vector<float> change(dimension);
  for (float& value : change) {
    const double spread = std::exp(rng.normal());
    value = static_cast<float>(size * spread * rng.normal());
  }
  return change;
}

double size_of(const std::vector<float>& change, double range) {
  double sum = 0;
  for (const float value : change) sum += std::min(std::abs(double{value}) / range, 1.0);
  return sum / static_cast<double>(change.size());
}

SignVector vote_on(std::vector<float> change, const CommonNoise& noise) {
  PackedSigns packed;
  NoisySigns(change.size(), 2, 0).pack(change, ZeroRule::Random, 1, packed, noise);
  return packed.signs;
}

TEST_CASE("a large change is scaled to the limit, and a small one stays", "[core][signs]") {
  Rng rng(1);
  const std::vector<float> small = change_of(5000, 0.3, rng), large = change_of(5000, 100, rng);
  std::vector<float> limited = small;
  limit_vote(limited, 2);
  CHECK(limited == small);
  limited = large;
  limit_vote(limited, 2);
  CHECK(size_of(limited, 2) <= kVoteSizeMax);
  CHECK(size_of(limited, 2) > 0.95 * kVoteSizeMax);
  CHECK(limited[0] / large[0] == Approx(limited[1] / large[1]));
}

TEST_CASE("honest votes on changes of any size are within the limit", "[core][signs]") {
  Rng rng(2);
  for (const std::size_t dimension : {1U, 2U, 7U, 70U, 2048U, 2051U, 9000U})
    for (std::uint32_t round = 0; round < 200; ++round) {
      CAPTURE(dimension, round);
      const CommonNoise noise = common_noise(5, 7, AgentId{round}, RoundId{round}, 1);
      const double size = std::pow(10.0, static_cast<double>(round % 20) - 3);
      REQUIRE_FALSE(exceeds_limit(vote_on(change_of(dimension, size, rng), noise), {}, noise));
    }
}

TEST_CASE("constant, random and reversed votes exceed the limit", "[core][signs]") {
  Rng rng(3);
  for (const std::size_t dimension : {1000U, 20'001U})
    for (std::uint32_t round = 0; round < 50; ++round) {
      CAPTURE(dimension, round);
      const CommonNoise noise = common_noise(5, 7, AgentId{round}, RoundId{round}, 1);
      const SignVector honest = vote_on(change_of(dimension, 1, rng), noise);
      SignVector random(dimension), reversed = honest;
      for (Word& word : random.words()) word = rng.next();
      for (Word& word : reversed.words()) word = ~word;
      random.mask_padding();
      reversed.mask_padding();
      CHECK(exceeds_limit(SignVector(dimension), {}, noise));
      CHECK(exceeds_limit(random, {}, noise));
      CHECK(exceeds_limit(reversed, {}, noise));
      CHECK(exceeds_limit(honest, reversed, noise));  // abstains wherever the sign is negative
    }
}

}  // namespace signet::vote_limit_test
