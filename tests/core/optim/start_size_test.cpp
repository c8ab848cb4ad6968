#include "core/optim/start_size.hpp"

#include <cmath>
#include <vector>

#include "core/base/random.hpp"
#include "core/optim/replica.hpp"
#include "tests/support/catch.hpp"

namespace signet::start_size_test {

std::vector<float> normal_values(std::size_t count, double deviation) {
  Rng rng(5);
  std::vector<float> values(count);
  for (float& value : values) value = static_cast<float>(deviation * rng.normal());
  return values;
}

TEST_CASE("the size of ordinary starting values is their root mean square", "[optim]") {
  for (const std::size_t count : {1U, 100U, 200'000U}) {
    const std::vector<float> x = normal_values(count, 0.1);
    CHECK(start_size(x) == root_mean_square(x));
  }
  CHECK(start_size(std::vector<float>(10)) == 0);
  CHECK(start_size({}) == 0);
}

TEST_CASE("a few large starting values hardly change the size", "[optim]") {
  std::vector<float> x(1000, 0.1F);
  x[500] = 1013;
  CHECK(start_size(x) == Approx(std::sqrt((999 * 0.01 + 16) / 1000)));
  std::vector<float> large = normal_values(200'000, 0.1);
  large[7] = -1e6F;
  CHECK(start_size(large) == Approx(0.1).epsilon(0.02));
}

TEST_CASE("weights that are zero or have decayed do not shrink the others", "[optim]") {
  const float rest = GENERATE(0.0F, 1e-30F);
  std::vector<float> x = normal_values(1000, 0.1);
  std::fill(x.begin(), x.begin() + 700, rest);
  CHECK(start_size(x) == root_mean_square(x));
}

}  // namespace signet::start_size_test
