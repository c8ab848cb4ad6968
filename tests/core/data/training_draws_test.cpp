#include "core/data/training_draws.hpp"

#include <algorithm>
#include <numeric>

#include "core/base/random.hpp"
#include "tests/support/catch.hpp"

namespace signet::training_draws_test {

using Counts = std::vector<std::uint64_t>;

TEST_CASE("only classes with at most 1/64 of the largest are repeated", "[core][data]") {
  CHECK(class_repeats(Counts{6400, 101, 100, 20, 0}) == Counts{1, 1, 2, 10, 1});
  CHECK(class_repeats(Counts{30, 525'600}) == Counts{547, 1});
}

TEST_CASE("a mistyped label is repeated like one of ten", "[core][data]") {
  CHECK(class_repeats(Counts{32'000, 1, 10}) == Counts{1, 100, 100});
  CHECK(class_repeats(Counts{639, 1}) == Counts{1, 1});
}

TEST_CASE("repeats fill at most a quarter of the draws", "[core][data]") {
  Rng rng(1);
  for (int trial = 0; trial < 200; ++trial) {
    Counts counts(20 + static_cast<std::size_t>(rng.below(40)));
    for (std::uint64_t& count : counts) count = 10 + rng.below(100);
    counts.front() = 100'000 + rng.below(4'000'000'000);
    const Counts repeats = class_repeats(counts);
    const auto given = std::accumulate(counts.begin(), counts.end(), 0ULL);
    const auto drawn = std::inner_product(counts.begin(), counts.end(), repeats.begin(), 0ULL);
    REQUIRE(4 * (drawn - given) <= drawn);
    REQUIRE(5 * (drawn - given) > drawn);
  }
}

TEST_CASE("repeats are of training samples, and shrink the imbalance", "[core][data]") {
  std::vector<std::int32_t> labels(3220);
  std::fill_n(labels.begin(), 20, 1);
  std::vector<std::uint32_t> training(3210);
  std::iota(training.begin(), training.end(), 10U);
  const TrainingDraws draws = training_draws(labels, 3, training);
  CHECK(std::ranges::count(draws.samples, 9U) == 0);
  CHECK(std::ranges::count(draws.samples, 10U) == 10);
  CHECK(std::ranges::count(draws.samples, 20U) == 1);
  CHECK(draws.class_sizes == Counts{3200, 200, 0});
  CHECK(training_draws(labels, 3, {}).samples.size() == 3300);
  labels.resize(1000);
  CHECK(training_draws(labels, 3, {}).samples.empty());
}

}  // namespace signet::training_draws_test
