#include "core/input/outliers.hpp"

#include <cmath>
#include <limits>

#include "core/base/random.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace outliers_test {

std::vector<std::string> replaced(std::vector<float>& values, std::size_t width = 1) {
  std::vector<std::string> names, remarks;
  for (std::size_t i = 0; i < width; ++i) names.push_back("c" + std::to_string(i));
  const auto pass = [&](const auto& visit) {
    visit(values);
    return Status();
  };
  REQUIRE(replace_outliers(OutlierRule::Auto, pass, names, remarks));
  return remarks;
}

TEST_CASE("an absurd reading becomes the nearest of the others", "[core][data]") {
  std::vector<float> values{20, 21, 65535, 22, 19, 18, 23, 24, 20};
  const auto remarks = replaced(values);
  CHECK(values == std::vector<float>{20, 21, 24, 22, 19, 18, 23, 24, 20});
  REQUIRE(remarks.size() == 1);
  CHECK(remarks[0].find("1 reading of 'c0' (65535)") == 0);
}

TEST_CASE("one in a hundred readings may be absurd, in one column of several", "[core][data]") {
  Rng rng(3);
  std::vector<float> values;
  for (int i = 0; i < 1000; ++i) {
    values.push_back(static_cast<float>(rng.normal()));
    values.push_back(i % 125 == 0 ? -1e30F : static_cast<float>(rng.normal()));
  }
  const std::vector<float> before = values;
  CHECK(replaced(values, 2).size() == 1);
  for (std::size_t i = 0; i < values.size(); ++i)
    if (before[i] > -1e30F)
      CHECK(values[i] == before[i]);
    else
      CHECK(std::abs(values[i]) < 6);
}

TEST_CASE("billions are error codes only if they repeat exactly", "[core][data]") {
  const auto keeps = [](const std::vector<float>& far) {
    std::vector<float> values;
    for (std::size_t i = 0; i < 1200; ++i)
      values.push_back(i % 200 == 0 ? far[i / 200 % far.size()] : static_cast<float>(900 + i % 97));
    const std::vector<float> before = values;
    CHECK(replaced(values).size() == 1);
    return values == before;
  };
  CHECK(keeps({3.1e9F, 5.7e9F, 4.4e12F}));
  CHECK(keeps({3.1e9F, 5.7e9F, 65535}));
  CHECK(keeps({3.1e6F}));
  CHECK_FALSE(keeps({3.1e9F}));
  CHECK_FALSE(keeps({3.1e9F, -3.1e9F, 65535}));
  CHECK_FALSE(keeps({4294967295.0F, 2147483647.0F}));
  CHECK_FALSE(keeps({1e30F, 9.9e37F, -2.3e24F}));
}

TEST_CASE("readings that are only unusual stay", "[core][data]") {
  const float nan = std::numeric_limits<float>::quiet_NaN();
  for (std::vector<float> values :
       {std::vector<float>{0, 0, 0, 0, 0, 0, 0, 0, 0, 1000},         // an event among zeros
        std::vector<float>{0, 0, 0, 0, 0, 0, 0, 1, 1, 1},            // a rare switch
        std::vector<float>{20, 21, 22, 19, 18, 23, 24, 20, 60, 20},  // hot, not absurd
        std::vector<float>{1, 2, 1e6F},                              // too few to tell
        std::vector<float>{5, 5, 5, 5, 5, 5, 5, 5}}) {
    const auto before = values;
    CHECK(replaced(values).empty());
    CHECK(values == before);
  }
  std::vector<float> missing{nan, nan, nan, nan, nan, nan, nan, nan, nan};
  CHECK(replaced(missing).empty());
  Rng rng(4);
  std::vector<float> normal, skewed;
  for (int i = 0; i < 5000; ++i) {
    normal.push_back(static_cast<float>(rng.normal()));
    skewed.push_back(std::exp(2 * normal.back()));
  }
  CHECK(replaced(normal).empty());
  CHECK(replaced(skewed).empty());
}

}  // namespace outliers_test
}  // namespace signet
