#include "core/predict/alarms/normal_errors.hpp"

#include <algorithm>

#include "core/base/random.hpp"
#include "core/data/anomaly/error_counts.hpp"
#include "tests/support/catch.hpp"

namespace signet::test {
namespace normal_errors_test {

std::vector<double> drawn(std::size_t count, std::uint64_t seed) {
  Rng rng(seed);
  std::vector<double> errors(count);
  for (double& error : errors) error = rng.normal() * rng.normal();
  return errors;
}

double share_above(const std::vector<double>& errors, double threshold) {
  const auto above =
      std::count_if(errors.begin(), errors.end(), [&](double e) { return e > threshold; });
  return static_cast<double>(above) / static_cast<double>(errors.size());
}

TEST_CASE("a threshold calls the wanted share of new normal samples anomalies", "[core][predict]") {
  const auto quantiles = quantiles_of(drawn(20'000, 1));
  const auto others = drawn(200'000, 2);
  for (const double share : {0.5, 0.1, 0.05, 0.01}) {
    INFO(share);
    CHECK(share_above(others, threshold_for(quantiles, share)) == Approx(share).epsilon(0.15));
  }
}

TEST_CASE("quantiles are few, in order, and end at the largest error", "[core][predict]") {
  auto errors = drawn(100'000, 3);
  const auto quantiles = quantiles_of(errors);
  CHECK(quantiles.size() < 45);
  for (std::size_t i = 1; i < quantiles.size(); ++i) {
    CHECK(quantiles[i].share_above < quantiles[i - 1].share_above);
    CHECK(quantiles[i].error >= quantiles[i - 1].error);
  }
  CHECK(quantiles.back().error == *std::max_element(errors.begin(), errors.end()));
  CHECK(quantiles.back().share_above == Approx(1.0 / 100'001));
}

TEST_CASE("few samples have few quantiles, and the largest error is the last threshold",
          "[core][predict]") {
  CHECK(quantiles_of({}).empty());
  const auto one = quantiles_of({0.5});
  CHECK(one == std::vector<ErrorQuantile>{{0.5, 0.5}});
  CHECK(threshold_for(one, 0.9) == 0.5);
  CHECK(threshold_for(one, 0.001) == 0.5);
  const auto three = quantiles_of({3, 1, 2});
  CHECK(threshold_for(three, 0.25) == 3);
  CHECK(threshold_for(three, 0.5) == 2);
  CHECK(threshold_for(three, 0.75) == 1);
}

TEST_CASE("counted errors give the threshold of the errors themselves", "[core][predict]") {
  for (const double scale : {1e-6, 1.0, 300.0}) {
    std::vector<double> errors;
    std::vector<std::uint32_t> counts;
    for (int i = 1; i <= 2000; ++i) errors.push_back(-scale * std::log(i / 2001.0));
    for (const double error : errors) count_error(error, counts);
    const auto counted = quantiles_of_counts(std::vector<double>(counts.begin(), counts.end()));
    for (const double share : {0.5, 0.1, 0.01})
      CHECK(threshold_for(counted, share) ==
            Approx(threshold_for(quantiles_of(errors), share)).epsilon(0.02));
  }
  CHECK(quantiles_of_counts({}).empty());
}

TEST_CASE("extreme errors are counted in the outer ranges", "[core][predict]") {
  std::vector<std::uint32_t> counts;
  for (const double error : {0.0, 1e-300, 1e300, std::nan("")}) count_error(error, counts);
  std::vector<std::uint32_t> expected(kErrorRanges);
  expected.front() = 2;
  expected.back() = 1;
  CHECK(counts == expected);
}

}  // namespace normal_errors_test
}  // namespace signet::test
