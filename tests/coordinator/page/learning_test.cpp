#include "coordinator/page/learning.hpp"

#include <cmath>
#include <functional>
#include <limits>

#include "tests/support/catch.hpp"

namespace signet {
namespace page_learning_test {

LearningVerdict verdict(std::uint64_t rounds, const std::function<double(double)>& loss) {
  RoundHistory history;
  for (std::uint64_t k = 0; k < rounds; ++k) {
    // Batches differ: a few percent up and down.
    const double noise = 1 + 0.03 * (k % 3 == 0 ? 1 : k % 3 == 1 ? -1 : 0);
    history.add({RoundId{k}, 0.1, noise * loss(double(k) / double(rounds)), 0, 0, 1, 0, 0});
  }
  return learning_of(history);
}

TEST_CASE("the page shows whether the model improves, by its losses", "[coordinator][page]") {
  const auto falls = verdict(900, [](double part) { return 2.3 - part; });
  CHECK(falls.state == Learning::Improves);
  CHECK(falls.text.find("the training loss fell from 2.3 to 1.35") == 0);
  CHECK(verdict(900, [](double part) { return 0.3 + 2 * std::exp(-20 * part); }).state ==
        Learning::Level);
  CHECK(verdict(900, [](double /*part*/) { return 2.3; }).state == Learning::Fails);
  CHECK(verdict(900, [](double part) { return 2.3 + part; }).state == Learning::Fails);
  const auto again = verdict(900, [](double part) { return part < 0.5 ? 2 - 2 * part : 2 * part; });
  CHECK(again.state == Learning::Fails);
}

TEST_CASE("the starting loss stays the same while a run goes on", "[coordinator][page]") {
  for (const std::uint64_t rounds : {100U, 900U, 9000U}) {
    const auto loss = [rounds](double part) { return part * double(rounds) < 9.5 ? 4 : 1; };
    CHECK(verdict(rounds, loss).text.starts_with("the training loss fell from 4.01 to"));
  }
}

TEST_CASE("a few rounds are not enough to detect an improvement", "[coordinator][page]") {
  CHECK(verdict(0, [](double) { return 1; }).state == Learning::Unknown);
  CHECK(verdict(19, [](double part) { return 2 - part; }).state == Learning::Unknown);
  CHECK(verdict(20, [](double part) { return 2 - part; }).state == Learning::Improves);
  const double unknown = std::numeric_limits<double>::quiet_NaN();
  CHECK(verdict(900, [=](double) { return unknown; }).state == Learning::Unknown);
}

TEST_CASE("a training that rises back to where it began does not learn", "[coordinator][page]") {
  const auto back = verdict(900, [](double part) { return 1 + std::abs(2 * part - 1); });
  CHECK(back.state == Learning::Fails);
}

}  // namespace page_learning_test
}  // namespace signet
