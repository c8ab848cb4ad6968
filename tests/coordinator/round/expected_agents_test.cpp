#include "coordinator/round/admission/expected_agents.hpp"

#include "tests/support/catch.hpp"

namespace signet {

namespace {

constexpr Instant kExpectedUntil{std::chrono::seconds(10)};
constexpr Instant kBeforeThat{std::chrono::seconds(9)};

}  // namespace

TEST_CASE("ExpectedAgents waits until all are back", "[coordinator][round]") {
  ExpectedAgents expected({"ada", "bob"}, kExpectedUntil);
  CHECK(expected.waits(kBeforeThat));
  CHECK(expected.remove("ada"));
  CHECK_FALSE(expected.remove("ada"));
  CHECK(expected.count() == 1);
  CHECK(expected.until() == kExpectedUntil);
  CHECK(expected.remove("bob"));
  CHECK_FALSE(expected.waits(kBeforeThat));
  CHECK(expected.until() == kNever);
}

TEST_CASE("ExpectedAgents waits no longer than its limit", "[coordinator][round]") {
  const ExpectedAgents expected({"ada"}, kExpectedUntil);
  CHECK_FALSE(expected.waits(kExpectedUntil));
  CHECK(expected.count() == 1);
}

TEST_CASE("ExpectedAgents forgets an agent whose name is given to another one",
          "[coordinator][round]") {
  ExpectedAgents expected({"ada", "bob"}, kExpectedUntil);
  expected.rename("ada", "bob");
  CHECK(expected.count() == 1);
  CHECK_FALSE(expected.remove("ada"));
  CHECK(expected.remove("bob"));
}

}  // namespace signet
