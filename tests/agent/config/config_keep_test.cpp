#include "agent/config/config.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace config_keep_test {

KeepRules rules_of(const std::string& lines) {
  const auto config = parse_agent_config("[data]\n" + lines, "agent.toml");
  if (!config) FAIL(config.error().message);
  const auto again = parse_agent_config(agent_config_text(*config), "again");
  if (!again) FAIL(again.error().message);
  CHECK(again->keep == config->keep);
  return config->keep;
}

TEST_CASE("data.keep is an age or a number of samples", "[agent][config]") {
  using std::chrono::hours;
  CHECK_FALSE(rules_of("").any());
  CHECK(rules_of("keep = \"90 days\"") == KeepRules{0, hours(90 * 24), false});
  CHECK(rules_of("keep = \"1 day\"").age == hours(24));
  CHECK(rules_of("keep = \"36 hours\"").age == hours(36));
  CHECK(rules_of("keep = \"2 weeks\"").age == hours(14 * 24));
  CHECK(rules_of("keep = 50000\ndelete_old = \"yes\"") == KeepRules{50000, {}, true});
  for (const char* wrong : {"\"90\"", "\"days\"", "\"0 days\"", "\"90 fortnights\"", "0", "\"\""}) {
    INFO(wrong);
    const auto config = parse_agent_config("data.keep = " + std::string(wrong), "agent.toml");
    REQUIRE_FALSE(config);
    CHECK(config.error().message.find("agent.toml:1: data.keep: is ") == 0);
  }
}

}  // namespace config_keep_test
}  // namespace signet
