#include "coordinator/round/evaluation/early_end.hpp"

#include <functional>

#include "tests/support/catch.hpp"

namespace signet {

namespace early_end_test {

EarlyEnd after(const std::function<double(std::uint64_t)>& loss_at) {
  EarlyEnd end;
  for (std::uint64_t round = 50; round <= 1000; round += 50) {
    EarlyEnd restarted;
    REQUIRE(restarted.restore(end.state()));
    end = restarted;
    end.add(round, loss_at(round), 3, 50);
  }
  return end;
}

TEST_CASE("a level loss ends a run, after its rate has fallen to 0", "[coordinator][round]") {
  const EarlyEnd end = after([](std::uint64_t /*round*/) { return 2; });
  CHECK(end.rounds(1500) == 333);
  CHECK(end.rounds(300) == 300);
  CHECK(end.rate_share(249) == 1);
  CHECK(end.rate_share(291) == Approx(0.502));
  CHECK(end.rate_share(332) == Approx(0.01));
}

TEST_CASE("a loss that falls or scatters ends no run", "[coordinator][round]") {
  CHECK(after([](std::uint64_t round) { return 1 / static_cast<double>(round); }).rounds(1500) ==
        1500);
  CHECK(after([](std::uint64_t round) { return round % 100 == 0 ? 1 : 2; }).rounds(1500) == 1500);
  CHECK(after([](std::uint64_t round) { return -static_cast<double>(round); }).rounds(1500) ==
        1500);
}

}  // namespace early_end_test
}  // namespace signet
