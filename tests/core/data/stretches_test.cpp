#include "core/data/holdout/stretches.hpp"

#include <algorithm>
#include <set>

#include "core/base/random.hpp"
#include "core/data/dataset.hpp"
#include "tests/support/catch.hpp"

namespace signet::stretches_test {

constexpr std::int64_t kHourMs = 3'600'000;

std::vector<std::int64_t> hours(std::size_t first, std::size_t count) {
  std::vector<std::int64_t> ms(count);
  for (std::size_t i = 0; i < count; ++i) ms[i] = static_cast<std::int64_t>(first + i) * kHourMs;
  return ms;
}

std::vector<bool> held_of(std::size_t first, std::size_t count,
                          std::span<const std::int32_t> labels = {}) {
  Dataset data({1}, std::vector<float>(count), {labels.begin(), labels.end()}, {});
  data.set_origins({24 * kHourMs, hours(first, count)});
  return held_by_stretches(data, 0.1);
}

TEST_CASE("whole days are held out, at least one in thirteen", "[data][holdout]") {
  const std::vector<bool> held = held_of(0, 24'000);
  std::vector<std::size_t> days;
  for (std::size_t i = 0; i < held.size(); ++i) {
    REQUIRE(held[i] == held[i / 24 * 24]);
    if (held[i] && i % 24 == 0) days.push_back(i / 24);
  }
  CHECK(std::vector(days.begin(), days.begin() + 4) == std::vector<std::size_t>{0, 5, 13, 26});
  CHECK((days.size() >= 99 && days.size() <= 101));
  for (std::size_t i = 1; i < days.size(); ++i) CHECK(days[i] - days[i - 1] <= 13);
}

TEST_CASE("as a log grows and rotates, each class trains and no trained row is held out",
          "[data][holdout]") {
  Rng rng(1);
  for (int log = 0; log < 30; ++log) {
    std::vector<std::int32_t> labels(3000);
    for (std::int32_t rare = 1; rare < 30; ++rare)
      std::fill_n(labels.begin() + static_cast<std::ptrdiff_t>(rng.below(2950)), 1 + rng.below(40),
                  rare);
    std::vector<bool> was_trained(labels.size());
    for (std::size_t first = 0, end = 300; end < labels.size();
         first += rng.below(150), end += 150) {
      const auto part = std::span(labels).subspan(first, end - first);
      const std::vector<bool> held = held_of(first, part.size(), part);
      std::set<std::int32_t> trained;
      std::size_t leaks = 0;
      for (std::size_t i = 0; i < part.size(); ++i) {
        leaks += held[i] && was_trained[first + i] ? 1 : 0;
        if (held[i]) continue;
        was_trained[first + i] = true;
        trained.insert(part[i]);
      }
      CHECK(leaks == 0);
      CHECK(trained == std::set(part.begin(), part.end()));
    }
  }
}

TEST_CASE("a stretch is a day, halved until the log has 25", "[data][holdout]") {
  CHECK(stretch_length_for(hours(0, 600)) == 24 * kHourMs);
  CHECK(stretch_length_for(hours(0, 576)) == 12 * kHourMs);
  CHECK(stretch_length_for(hours(0, 96)) == 3 * kHourMs);
  CHECK(stretch_length_for(hours(0, 24)) == 0);
}

TEST_CASE("a lead is unclear within two standard errors over the stretches", "[data][holdout]") {
  // With leads of a and b, the sum's standard error is |a - b|.
  CHECK_FALSE(is_lead_unclear({{0, {10, 9, 10}}, {5, {10, 7.1, 10}}}));
  CHECK(is_lead_unclear({{0, {10, 9, 10}}, {5, {10, 6.9, 10}}}));
  CHECK(is_lead_unclear({{0, {10, 1, 10}}}));
  CHECK_FALSE(is_lead_unclear({}));
}

}  // namespace signet::stretches_test
