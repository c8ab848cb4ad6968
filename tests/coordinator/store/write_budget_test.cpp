#include "coordinator/store/write_budget.hpp"

#include <algorithm>
#include <vector>

#include "tests/support/catch.hpp"

namespace signet {
namespace write_budget_test {

using namespace std::chrono_literals;

constexpr std::uint64_t kPerDay = 20'000'000'000;
const Instant kStart{1000s};

TEST_CASE("a fifth of a day's bytes may be written at once", "[coordinator][store]") {
  WriteBudget budget(kPerDay, kStart);
  CHECK(budget.full_until(kStart, kPerDay / 5) <= kStart);
  // The next second is paid for with as many bytes as come back in it.
  const Instant until = budget.full_until(kStart, kPerDay / 5 + kPerDay * 4 / 5 / 86400);
  CHECK(seconds(until - kStart) == Approx(1).margin(0.001));
}

TEST_CASE("continuous writing stays within the limit of any 24 hours", "[coordinator][store]") {
  WriteBudget budget(kPerDay, kStart);
  constexpr std::uint64_t kRound = 1'000'000;
  std::vector<std::uint64_t> by_hour;
  std::uint64_t written = 0;
  for (Instant now = kStart; now < kStart + 72h;) {
    by_hour.resize(static_cast<std::size_t>((now - kStart) / 1h) + 1, 0);
    written += kRound;
    by_hour.back() += kRound;
    now = std::max(now + 1ms, budget.full_until(now, written));
  }
  for (std::size_t hour = 0; hour + 24 <= by_hour.size(); ++hour) {
    std::uint64_t day = 0;
    for (std::size_t i = hour; i < hour + 24; ++i) day += by_hour[i];
    CHECK(day <= kPerDay + 2 * kRound);
    CHECK(day >= kPerDay * 3 / 4);
  }
}

}  // namespace write_budget_test
}  // namespace signet
