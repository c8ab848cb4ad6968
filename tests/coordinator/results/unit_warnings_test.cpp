#include "coordinator/results/unit_warnings.hpp"

#include <cmath>
#include <map>

#include "tests/support/catch.hpp"

namespace signet {
namespace unit_warnings_test {

using Fleet = std::map<std::string, DataSummary>;

/// A pump whose 'amps' are like those of all others.
DataSummary pump(double mean_bar, double deviation_bar) {
  DataSummary data{10'000, {20, mean_bar}, {1, deviation_bar * deviation_bar}};
  data.columns = {"amps", "bar"};
  return data;
}

std::vector<std::string> warnings_of(const Fleet& fleet) {
  std::vector<NamedSummary> boards;
  for (const auto& [name, data] : fleet) boards.push_back({name, data});
  return unit_warnings(boards);
}

TEST_CASE("a board whose mean and deviation are five times those of all others is named",
          "[coordinator][results]") {
  const double sign = GENERATE(1.0, -1.0);
  const auto warnings = warnings_of(
      {{"a", pump(sign * 3, 0.25)}, {"b", pump(sign * 20, 1.25)}, {"c", pump(sign * 4, 0.125)}});
  REQUIRE(warnings.size() == 1);
  CHECK(warnings[0].starts_with("The values of 'bar' on 'b' are at least five times as large"));
}

TEST_CASE("a board that differs in only one moment, or from only some boards, is not named",
          "[coordinator][results]") {
  const DataSummary other = GENERATE(pump(19, 5), pump(400, 1), pump(2, 9));
  CHECK(warnings_of({{"a", pump(3, 0.25)}, {"b", other}, {"c", pump(4, 0.25)}}).empty());
  CHECK(warnings_of({{"a", pump(3, 0.25)}, {"b", pump(44, 4)}, {"c", pump(40, 3)}}).empty());
  CHECK(warnings_of({{"a", pump(44, 4)}}).empty());
  CHECK(warnings_of({}).empty());
}

TEST_CASE("switches, constants and withheld moments say nothing about units",
          "[coordinator][results]") {
  CHECK(warnings_of({{"a", pump(0.0025, 0.05)}, {"b", pump(0.5, 0.5)}}).empty());
  CHECK(warnings_of({{"a", pump(0, 0)}, {"b", pump(3, 1)}}).empty());
  const Fleet fleet{
      {"a", pump(std::nan(""), std::nan(""))}, {"b", pump(44, 4)}, {"c", pump(3, 0.25)}};
  CHECK(warnings_of(fleet).size() == 1);
}

TEST_CASE("units are compared by the names of the columns", "[coordinator][results]") {
  const DataSummary swapped = *in_order(pump(3, 0.125), {"bar", "amps"});
  CHECK(warnings_of({{"a", pump(3, 0.125)}, {"b", swapped}}).empty());
  CHECK(warnings_of({{"a", pump(44, 4)}, {"b", swapped}}).size() == 1);
}

}  // namespace unit_warnings_test
}  // namespace signet
