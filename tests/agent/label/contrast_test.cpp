#include "agent/label/contrast.hpp"

#include <array>
#include <random>

#include "tests/support/catch.hpp"

namespace signet::contrast_test {

/// The columns are a noise, a pump that rests at 0 for half of the time, a counter and a constant.
struct Machine {
  std::mt19937 engine;
  float count = 0;

  float noise() {
    float sum = -6;
    for (int i = 0; i < 12; ++i) sum += static_cast<float>(engine() % 1000) / 1000;
    return sum;
  }
  void log(int rows, RowSample& sample, float shift = 0, float pump = 5) {
    for (int i = 0; i < rows; ++i)
      sample.add(
          std::array{20 + shift + noise(), i % 100 < 50 ? pump + noise() / 10 : 0, ++count, 1.0F});
  }
};

std::vector<std::size_t> differing(unsigned seed, float shift, float pump, int generous_rows = 0) {
  Machine machine{std::mt19937(seed)};
  RowSample normal, period;
  machine.log(10'000, normal);
  machine.log(35, period, shift, pump);
  machine.log(generous_rows, period);
  std::vector<std::size_t> columns;
  for (const Contrast& one : contrasts_of(period, normal)) columns.push_back(one.column);
  return columns;
}

TEST_CASE("a fault differs from normal rows, and a wrong hour does not", "[periods]") {
  using Columns = std::vector<std::size_t>;
  for (unsigned seed = 1; seed <= 20; ++seed) {
    CHECK(differing(seed, 0, 5).empty());
    CHECK(differing(seed, 3, 5) == Columns{0});
    CHECK(differing(seed, 6, 5, 120) == Columns{0});
    CHECK(differing(seed, 0, 2.5F) == Columns{1});
    CHECK(differing(seed, 3, 50) == Columns{1, 0});
  }
}

TEST_CASE("a sample of rows is spread evenly over all of them", "[periods]") {
  RowSample sample;
  for (int i = 0; i < 20'000; ++i) sample.add(std::array{static_cast<float>(i)});
  const std::vector<float> values = sample.column(0);
  REQUIRE(values.size() == 2500);
  for (std::size_t i = 0; i < values.size(); ++i) REQUIRE(values[i] == static_cast<float>(8 * i));
}

}  // namespace signet::contrast_test
