#include "core/predict/intervals/error_rows.hpp"

#include <algorithm>
#include <cmath>
#include <random>
#include <set>

#include "tests/support/catch.hpp"

namespace signet::error_rows_test {

using Time = std::optional<std::int64_t>;

/// Half an hour is rounded down.
double hours_apart(Time a, Time b) {
  if (!a || !b) return 0;
  return std::ceil(std::abs(std::remainder(static_cast<double>(*a - *b) / 3'600'000, 24)) - 0.5 -
                   1e-9);
}

TEST_CASE("errors are found by whole hours from a time of day", "[core][predict]") {
  std::mt19937 random(1);
  // Quarters of an hour lie on the edges, too.
  const auto any_time = [&] {
    return random() % 20 == 0 ? Time()
                              : (static_cast<std::int64_t>(random() % 500) - 100) * 900'000;
  };
  for (int trial = 0; trial < 500; ++trial) {
    ErrorRows rows;
    std::vector<Time> times(random() % 40);
    for (std::size_t key = 0; key < times.size(); ++key)
      rows.row(static_cast<std::int64_t>(key), times[key] = any_time(), 1).errors[0] =
          static_cast<float>(key);
    const std::size_t kept = std::min<std::size_t>(30, times.size()), least = 1 + random() % 35;
    rows.keep_newest(kept);
    const Time now = any_time();
    std::multiset<float> found, wanted;
    rows.visit_nearest(
        now, [&](const ErrorRow& row) { found.insert(row.errors[0]); },
        [&] { return found.size() < least; });
    for (int hours = 0; hours <= 12 && wanted.size() < least; ++hours)
      for (std::size_t key = times.size() - kept; key < times.size(); ++key)
        if (hours_apart(times[key], now) == hours) wanted.insert(static_cast<float>(key));
    REQUIRE(found == wanted);
    std::vector<Time> dated(times.end() - static_cast<std::ptrdiff_t>(kept), times.end());
    std::erase(dated, Time());
    REQUIRE(std::ranges::equal(rows.dated(), dated, {}, &ErrorRow::ms));
  }
}

}  // namespace signet::error_rows_test
