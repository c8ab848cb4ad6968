#include "core/vote/class_separation.hpp"

#include <array>
#include <cmath>
#include <cstddef>

#include "core/base/random.hpp"
#include "tests/support/catch.hpp"

namespace signet {

namespace {

using Counts = std::vector<std::vector<std::uint32_t>>;

/// Deals `size` samples of `classes` classes at random to each of `boards` boards.
Counts dealt_at_random(Rng& rng, std::size_t boards, std::size_t size, std::size_t classes) {
  Counts counts(boards, std::vector<std::uint32_t>(classes));
  for (auto& own : counts)
    for (std::size_t i = 0; i < size; ++i) ++own[rng.next() % classes];
  return counts;
}

}  // namespace

TEST_CASE("boards with one class each are fully separated", "[core][vote]") {
  CHECK(*class_separation(Counts{{50}, {0, 70}, {0, 0, 10}}) == Approx(1));
}

TEST_CASE("data that are dealt at random have no separation, however few they are",
          "[core][vote]") {
  Rng rng(1);
  double sum = 0;
  for (int i = 0; i < 2000; ++i) sum += *class_separation(dealt_at_random(rng, 5, 8, 10));
  CHECK(sum / 2000 == Approx(0).margin(0.003));
}

TEST_CASE("the separation by chance is the spread of random deals", "[core][vote]") {
  Rng rng(2);
  for (const auto& [boards, size, classes] :
       {std::array<std::size_t, 3>{2, 50, 2}, {4, 30, 3}, {10, 40, 10}}) {
    double squares = 0;
    for (int i = 0; i < 4000; ++i)
      squares += std::pow(*class_separation(dealt_at_random(rng, boards, size, classes)), 2);
    CHECK(separation_by_chance(dealt_at_random(rng, boards, size, classes)) ==
          Approx(std::sqrt(squares / 4000)).epsilon(0.1));
  }
  // Empty boards and unused classes do not count; 30 and 10 samples count as 15 each.
  CHECK(separation_by_chance(Counts{{20, 0, 10}, {}, {5, 0, 5}}) == Approx(std::sqrt(2.0) / 15));
}

// Two boards with the shares 3/4 and 1/4: a = 5/8 (for many samples), b = 3/8.
TEST_CASE("the separation is that of its definition", "[core][vote]") {
  CHECK(*class_separation(Counts{{7500000, 2500000}, {2500000, 7500000}}) ==
        Approx((5.0 / 8 - 3.0 / 8) / (1 - 3.0 / 8)).epsilon(1e-5));
  // Two samples of each board: within, 1 and 0 of the pairs are equal; between, 2 of 4.
  CHECK(*class_separation(Counts{{2, 0}, {1, 1}}) == Approx((0.5 - 0.5) / (1 - 0.5)).margin(1e-12));
}

TEST_CASE("data without anything to compare have no separation", "[core][vote]") {
  CHECK_FALSE(class_separation(Counts{}));
  CHECK_FALSE(class_separation(Counts{{5, 5}}));
  CHECK_FALSE(class_separation(Counts{{5, 5}, {}, {0, 0}}));
  CHECK_FALSE(class_separation(Counts{{5}, {7}}));
  CHECK_FALSE(class_separation(Counts{{1}, {0, 1}}));
}

}  // namespace signet
