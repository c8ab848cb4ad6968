#include "core/signs/carry.hpp"

#include <algorithm>
#include <cmath>

#include "core/base/random.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/sign_patterns.hpp"

namespace signet {

namespace carry_test {

constexpr std::size_t kDimension = 9001;
constexpr std::uint8_t kOne = 160;

struct Board {
  std::uint32_t vote(std::vector<float> values, float share = 1) {
    return carry.vote(values, share, units, 5, packed, overflows);
  }

  std::vector<std::uint8_t> units = std::vector<std::uint8_t>(sign_words(kDimension), kOne);
  Carry carry;
  PackedSigns packed;
  Overflows overflows;
};

TEST_CASE("a code stands for a unit in quarters of an octave", "[signs]") {
  for (int code = 0; code < 256; ++code)
    CHECK(unit_of(static_cast<std::uint8_t>(code)) ==
          Approx(std::exp2((code - kOne) / 4.0)).epsilon(1e-6).margin(0));
}

TEST_CASE("the signs of votes with a carry add up to the values", "[signs]") {
  Board board;
  Rng rng(1);
  std::vector<double> missing(kDimension);
  for (int round = 0; round < 400; ++round) {
    std::vector<float> values(kDimension);
    for (std::size_t i = 0; i < kDimension; ++i)
      values[i] = static_cast<float>(i % 9) / 10 - 0.4F + rng.uniform() - 0.5F;
    board.vote(values, 0.5F);
    for (std::size_t i = 0; i < kDimension; ++i)
      missing[i] += 0.5 * values[i] - (board.packed.signs.positive(i) ? 1 : -1);
  }
  // The largest sums are 80.
  CHECK(std::ranges::max(missing) < 3.5);
  CHECK(std::ranges::min(missing) > -3.5);
}

TEST_CASE("a value beyond the unit overflows its group, and 16 units are carried", "[signs]") {
  Board board;
  std::vector<float> values(kDimension);
  values[64 * 9 + 3] = 1000;
  Overflows expected(overflow_bytes(kDimension)), probed;
  expected[1] = 2;
  probe_units(values, 1, board.units, probed);
  CHECK(probed == expected);
  probe_units(values, 0.0009F, board.units, probed);
  CHECK(probed == Overflows(expected.size()));

  board.vote(values);
  CHECK(board.overflows == expected);
  int sum = 0;
  for (int round = 0; round < 100; ++round) {
    board.vote(std::vector<float>(kDimension));
    sum += board.packed.signs.positive(64 * 9 + 3) ? 1 : -1;
  }
  CHECK(sum == 16);
  CHECK(board.overflows == Overflows(expected.size()));
}

TEST_CASE("honest votes of any size have their pattern, and damaged ones do not", "[signs]") {
  Board board;
  Rng rng(2);
  for (const float size : {0.0F, 0.1F, 1.0F, 1e30F, 0.1F})
    for (int round = 0; round < 20; ++round) {
      std::vector<float> values(kDimension, size);
      if (round > 9) std::ranges::generate(values, [&] { return size * (rng.uniform() - 0.5F); });
      const std::uint32_t key = board.vote(values);
      REQUIRE(key != 0);
      SignVector signs = board.packed.signs;
      CHECK(has_pattern(signs, key));
      for (Word& word : signs.words()) word = ~word;
      CHECK_FALSE(has_pattern(signs, key));
      CHECK_FALSE(has_pattern(SignVector(kDimension), key));
      CHECK_FALSE(has_pattern(test::random_signs(kDimension, rng.next()), key));
    }
}

}  // namespace carry_test
}  // namespace signet
