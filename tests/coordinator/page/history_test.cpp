#include <cmath>
#include <limits>

#include "coordinator/page/round_history.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace page_history_test {

constexpr double kUnknown = std::numeric_limits<double>::quiet_NaN();

RoundFigures figures(std::uint64_t round, double loss) {
  return {RoundId{round}, 0.5, loss, kUnknown, static_cast<double>(round), 4, 1, 2};
}

TEST_CASE("a short run has a point for each round", "[coordinator][page]") {
  RoundHistory history;
  for (std::uint64_t k = 0; k < 100; ++k) history.add(figures(k, 1.0 / double(k + 1)));
  REQUIRE(history.points().size() == 100);
  CHECK(history.points()[7].first == 7);
  CHECK(history.points()[7].count == 1);
  CHECK(history.points()[7].train_loss == 0.125);
  CHECK(history.points()[7].elapsed_s == 7);
  CHECK(history.newest().size() == 100);
}

TEST_CASE("a million rounds are a few hundred points without a gap", "[coordinator][page]") {
  constexpr std::uint64_t kRounds = 1'000'000;
  RoundHistory history;
  for (std::uint64_t k = 0; k < kRounds; ++k) history.add(figures(k, double(k)));
  const auto& points = history.points();
  CHECK(points.size() >= RoundHistory::kPointsMax / 2);
  CHECK(points.size() <= RoundHistory::kPointsMax);
  std::uint64_t next = 0, abstained = 0;
  for (const HistoryPoint& point : points) {
    REQUIRE(point.first == next);
    // The mean of consecutive numbers is the middle one.
    CHECK(point.train_loss == Approx(double(point.first) + (double(point.count) - 1) / 2));
    CHECK(point.elapsed_s == double(point.first + point.count - 1));
    next += point.count;
    abstained += point.abstained;
  }
  CHECK(next == kRounds);
  CHECK(abstained == kRounds);
  const auto newest = history.newest();
  REQUIRE(newest.size() == RoundHistory::kNewestMax);
  CHECK(newest.front().first == kRounds - RoundHistory::kNewestMax);
  CHECK(newest.back().first == kRounds - 1);
}

TEST_CASE("thinned rounds have as many points as complete ones", "[coordinator][page]") {
  RoundHistory history;
  for (std::uint64_t k = 0; k < 1'000'000; k += k < 900'000 ? 64 : 1) history.add(figures(k, 1));
  const auto& points = history.points();
  REQUIRE(points.size() == 245);
  for (std::size_t i = 0; i < points.size(); ++i) CHECK(points[i].first == 4096 * i);
}

TEST_CASE("rounds without a loss do not pull the mean of their point", "[coordinator][page]") {
  RoundHistory history;
  for (std::uint64_t k = 0; k < 2 * RoundHistory::kPointsMax; ++k)
    history.add(figures(k, k % 2 == 0 ? 3.0 : kUnknown));
  for (const HistoryPoint& point : history.points()) CHECK(point.train_loss == 3.0);
  CHECK(std::isnan(history.points().front().margin));
}

}  // namespace page_history_test
}  // namespace signet
