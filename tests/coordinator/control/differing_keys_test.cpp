#include "coordinator/control/differing_keys.hpp"

#include "tests/support/catch.hpp"

namespace signet {
namespace differing_keys_test {

using Values = std::vector<std::optional<std::string>>;

TEST_CASE("a key differs if a run has another value for it, or lacks it",
          "[coordinator][control]") {
  const std::vector<RunResult> runs{
      {.id = "1", .settings = "name = \"a = b\"\nseed = 1\n"},
      {.id = "2", .settings = "name = \"a = b\"\nvote.feedback = \"rotated\"\nseed = 1\n"},
      {.id = "3", .settings = "name = \"a = b\"\nseed = 2\n"}};
  const std::vector<DifferingKey> keys = differing_keys(runs);
  REQUIRE(keys.size() == 2);
  CHECK(keys[0].key == "seed");
  CHECK((keys[0].values == Values{"1", "1", "2"}));
  CHECK(keys[1].key == "vote.feedback");
  CHECK((keys[1].values == Values{std::nullopt, "\"rotated\"", std::nullopt}));
  CHECK(differing_keys(std::span(runs).first(1)).empty());
}

}  // namespace differing_keys_test
}  // namespace signet
