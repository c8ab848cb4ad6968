#include "core/privacy/secret_random.hpp"

#include <algorithm>
#include <cmath>
#include <numbers>
#include <vector>

#include "tests/support/catch.hpp"

namespace signet {
namespace secret_random_test {

TEST_CASE("secret numbers differ between generators and between calls", "[privacy]") {
  SecretRandom one, other;
  std::vector<float> a(3000), b(3000), c(3000);
  one.fill_normal(a);
  one.fill_normal(b);
  other.fill_normal(c);
  CHECK(a != b);
  CHECK(a != c);
  CHECK(one.next() != other.next());
}

TEST_CASE("the noise is standard normal, also in its tails, and independent", "[privacy]") {
  auto random = SecretRandom::for_tests(1);
  std::vector<float> values(4'000'001);
  random.fill_normal(values);
  const auto n = static_cast<double>(values.size());
  for (const float limit : {-4.5F, -4.0F, -3.0F, -1.0F, 0.0F, 0.5F, 2.0F, 4.0F, 4.5F}) {
    const double expected = std::erfc(double{limit} / std::numbers::sqrt2) / 2;
    const auto above = std::ranges::count_if(values, [limit](float v) { return v > limit; });
    CAPTURE(limit);
    CHECK(std::abs(static_cast<double>(above) - n * expected) <
          4 * std::sqrt(n * expected * (1 - expected)));
  }
  for (const std::size_t lag : {1U, 512U, 1024U}) {
    double product = 0, of_squares = 0;
    for (std::size_t i = lag; i < values.size(); ++i) {
      const double both = double{values[i]} * double{values[i - lag]};
      product += both / n;
      of_squares += both * both / n;
    }
    CHECK(std::abs(product) < 0.002);
    CHECK(std::abs(of_squares - 1) < 0.007);
  }
}

TEST_CASE("Poisson sampling draws each sample on its own", "[privacy]") {
  constexpr int kTrials = 40'000;
  auto random = SecretRandom::for_tests(2);
  std::vector<std::size_t> drawn;
  std::vector<double> shares(10);
  double empty = 0;
  for (int trial = 0; trial < kTrials; ++trial) {
    random.draw(shares.size(), 0.2, drawn);
    REQUIRE(std::ranges::adjacent_find(drawn, std::greater_equal()) == drawn.end());
    for (const std::size_t index : drawn) shares.at(index) += 1.0 / kTrials;
    empty += drawn.empty() ? 1.0 / kTrials : 0;
  }
  for (const double share : shares) CHECK(std::abs(share - 0.2) < 0.008);
  CHECK(std::abs(empty - std::pow(0.8, 10)) < 0.006);
  random.draw(3, 1, drawn);
  CHECK(drawn == std::vector<std::size_t>{0, 1, 2});
  random.draw(0, 0.5, drawn);
  CHECK(drawn.empty());
}

}  // namespace secret_random_test
}  // namespace signet
