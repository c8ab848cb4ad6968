#include "core/base/median.hpp"

#include <algorithm>
#include <limits>
#include <random>
#include <vector>

#include "tests/support/catch.hpp"

namespace signet {

TEST_CASE("a median is the middle one, or between the middle two", "[base]") {
  CHECK(median_of<double>({3}) == 3);
  CHECK(median_of<double>({9, 1, 5}) == 5);
  CHECK(median_of<double>({4, 1, 9, 2}) == 3);
  CHECK(median_of<int>({2, 1}) == 1);
  constexpr double kLargest = std::numeric_limits<double>::max();
  CHECK(median_of<double>({kLargest, kLargest}) == kLargest);
}

TEST_CASE("each kind of median equals that of the sorted values", "[base]") {
  std::mt19937 random(1);
  for (std::size_t count = 1; count < 60; ++count) {
    std::vector<double> values(count);
    for (double& value : values) value = static_cast<double>(random() % 40) / 7 - 2;
    std::vector<double> sorted = values;
    std::ranges::sort(sorted);
    const double lower = sorted[(count - 1) / 2], upper = sorted[count / 2];
    CHECK(median_of(values, Middle::Lower) == lower);
    CHECK(median_of(values, Middle::Upper) == upper);
    CHECK(median_of(values) == (lower + upper) / 2);
  }
}

}  // namespace signet
