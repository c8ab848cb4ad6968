#include "core/data/outlying_boards.hpp"

#include <cmath>
#include <utility>

#include "tests/support/catch.hpp"

namespace signet {
namespace outlying_boards_test {

using Kind = OutlyingEntry::Kind;
using Figures = std::vector<std::pair<double, double>>;  // mean and deviation of each board

/// Boards that differ only in the last of their columns.
std::vector<DataSummary> boards_with(const Figures& figures, std::size_t columns = 2) {
  std::vector<DataSummary> boards;
  for (const auto& [mean, deviation] : figures) {
    boards.push_back({100, std::vector<double>(columns, 50), std::vector<double>(columns, 9)});
    boards.back().mean.back() = mean;
    boards.back().variance.back() = deviation * deviation;
  }
  return boards;
}

TEST_CASE("a board with another unit or a stuck sensor does not change the normalisation",
          "[core][data]") {
  struct Fault {
    double mean, deviation;
    Kind kind;
  };
  for (const Fault& fault : {Fault{65535, 0, Kind::Stuck}, Fault{-127, 0, Kind::Stuck},
                             Fault{20'000, 3000, Kind::Larger}, Fault{2000, 300, Kind::Larger},
                             Fault{30'000, 32'000, Kind::Larger}, Fault{0.02, 0.003, Kind::Smaller},
                             Fault{293, 3, Kind::Shifted}}) {
    INFO(fault.mean);
    auto boards = boards_with({{19, 3}, {fault.mean, fault.deviation}, {21, 3}});
    boards[1].samples = 1'000'000;
    const auto found = find_outlying(boards);
    REQUIRE(found.size() == 1);
    CHECK(found[0].board == 1);
    CHECK(found[0].entry == 1);
    CHECK(found[0].kind == fault.kind);
    leave_out(found, boards);
    const Normalisation scales = normalisation_from(*pool(boards));
    CHECK(scales.mean == std::vector<float>{50, 20});
    CHECK(scales.deviation == std::vector<float>{3, std::sqrt(10.0F)});
  }
}

TEST_CASE("with levels, only another unit is odd", "[core][data]") {
  const auto odd_boards = [](const Figures& figures) {
    std::vector<std::size_t> boards;
    for (const OutlyingEntry& one : find_outlying(boards_with(figures), OddData::OtherUnits))
      boards.push_back(one.board);
    return boards;
  };
  CHECK(odd_boards({{19, 3}, {293, 3}, {21, 3}}).empty());
  CHECK(odd_boards({{19, 3}, {65535, 0}, {21, 3}}).empty());
  CHECK(odd_boards({{19, 0.1}, {0.16, 0.12}, {21, 0.1}}).empty());  // never runs
  CHECK(odd_boards({{19, 0.01}, {10, 10}, {21, 0.01}}).empty());
  const std::vector<std::size_t> second{1};
  CHECK(odd_boards({{19, 1}, {2000, 100}, {21, 1}}) == second);
  CHECK(odd_boards({{6, 9}, {2000, 100}, {8, 10}}) == second);  // the others often rest
  CHECK(odd_boards({{1900, 100}, {20, 1}, {2100, 100}}) == second);
}

TEST_CASE("honest boards may differ much", "[core][data]") {
  const std::vector<Figures> fleets{
      {{1, 0.17}, {1.1, 0.2}, {1.2, 0.2}, {30, 5}},           // a large site
      {{1, 0.2}, {2, 0.4}, {3, 0.6}, {90, 20}, {3000, 600}},  // sites of all sizes
      {{1013, 8}, {1011, 8}, {780, 6}},                       // air pressure on a mountain
      {{32, 0.4}, {32, 0.5}, {128, 0.5}},                     // a pump at another operating point
      {{0, 0}, {0, 0}, {2000, 300}},                          // a machine that runs at one place
      {{300, 200}, {250, 180}, {0, 0}},                       // a dark room
      {{0.01, 0.1}, {0.02, 0.2}, {8, 20}},                    // rain in a desert, and elsewhere
      {{10, 0}, {20, 0}, {3000, 0}},                          // the altitude of each site
      {{20, 3}, {NAN, NAN}, {21, 3}},
      {{20, 3}}};
  for (const Figures& fleet : fleets) {
    INFO(fleet.back().first);
    CHECK(find_outlying(boards_with(fleet)).empty());
  }
}

TEST_CASE("values around zero are compared only if there are few columns", "[core][data]") {
  const Figures fleet{{0, 1}, {0.1, 1}, {0, 1000}};
  CHECK(find_outlying(boards_with(fleet, 64)).size() == 1);
  CHECK(find_outlying(boards_with(fleet, 65)).empty());
  CHECK(find_outlying(boards_with({{20, 3}, {20, 3}, {65535, 0}}, 65)).size() == 1);
}

TEST_CASE("only a majority of the boards leaves figures out", "[core][data]") {
  Figures fleet{{20'000, 3000}, {20, 3}, {21'000, 3000}, {21, 3}};
  for (const bool majority : {false, true}) {
    if (majority) fleet.emplace_back(19, 3);
    auto boards = boards_with(fleet);
    const auto found = find_outlying(boards);
    REQUIRE(found.size() == 2);
    CHECK((found[0].board == 0 && found[1].board == 2));
    leave_out(found, boards);
    CHECK(pool(boards)->mean[1] == Approx(majority ? 20 : 10'260.25));
  }
}

TEST_CASE("targets are compared like features", "[core][data]") {
  auto boards = boards_with({{20, 3}, {20, 3}, {20, 3}});
  for (DataSummary& board : boards) board.target_mean = board.target_variance = {400};
  boards[2].target_mean = {400'000};
  const auto found = find_outlying(boards);
  REQUIRE(found.size() == 1);
  CHECK(found[0].target);
  leave_out(found, boards);
  CHECK(normalisation_from(*pool(boards)).target_mean == std::vector<float>{400});
}

}  // namespace outlying_boards_test
}  // namespace signet
