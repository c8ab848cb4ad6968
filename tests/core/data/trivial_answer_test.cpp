#include "core/data/trivial_answer.hpp"

#include <cmath>

#include "core/data/dataset.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace trivial_answer_test {

/// Rows of a constant and of `level`, with one target each.
Dataset rows_of(const std::vector<float>& level, std::vector<float> targets) {
  std::vector<float> values;
  for (const float value : level) values.insert(values.end(), {100, value});
  return {{2}, std::move(values), {}, std::move(targets)};
}

Dataset windows_of(const std::vector<float>& level, std::vector<float> targets) {
  return Dataset::windows(rows_of(level, std::move(targets)), 2, {0, 1, 2}, {2, 1, 2});
}

TEST_CASE("the trivial answer of a regression is the mean of the judged samples", "[core][data]") {
  const Dataset data = rows_of({1, 3, 5, 1000}, {1, 3, 5, 1000});
  const std::vector<std::uint32_t> some{0, 1, 2};
  const auto best = trivial_regression(data, some).value_or(TrivialRegression());
  CHECK(best.score.loss == Approx(8.0 / 3));
  CHECK(best.score.mean_error == Approx(4.0 / 3));
  CHECK(best.rules == std::vector{TrivialRule()});
  CHECK_FALSE(trivial_regression(Dataset({1}, std::vector<float>{1}, {0}, {})));
}

TEST_CASE("for windows it is the last value of a column, if that is better", "[core][data]") {
  const auto best = [](const std::vector<float>& level) {
    return trivial_regression(windows_of(level, {0, 11, 21, 31})).value_or(TrivialRegression());
  };
  CHECK(best({0, 10, 20, 30}).score.loss == Approx(1));
  CHECK(best({0, 10, 20, 30}).rules.at(0) == TrivialRule{TrivialRule::Kind::LastValue, 1});
  CHECK(best({0, NAN, 20, 30}).score.loss == Approx((100 + 1 + 1) / 3.0));
  CHECK(best({0, 30, 20, 10}).score.loss == Approx(200.0 / 3));
  CHECK(best({0, 30, 20, 10}).rules.at(0) == TrivialRule());
}

TEST_CASE("the trivial reconstruction is the mean of each normalised input", "[core][data]") {
  const Dataset data({2}, std::vector<float>{8, 1, 16, 3, 1000, 1000}, {}, {});
  const std::vector<std::uint32_t> some{0, 1};
  // Normalised, the inputs have the variances 4 and 1.
  CHECK(trivial_reconstruction(data, {{10, 0}, {2, 1}}, some) == ModelScore{.loss = 2.5});
}

}  // namespace trivial_answer_test
}  // namespace signet
