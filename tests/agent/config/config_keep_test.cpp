#include "agent/config/config.hpp"
#include "agent/config/config_paths.hpp"
#include "agent/config/options.hpp"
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
  CHECK(rules_of("keep = \"10d\"").age == hours(10 * 24));
  CHECK(rules_of("keep = \"1.5h\"").age == std::chrono::minutes(90));
  CHECK(rules_of("keep = \"9999 days\"").age == hours(9999 * 24));
  CHECK(rules_of("keep = 50000\ndelete_old = \"yes\"") == KeepRules{50000, {}, true});
  CHECK(rules_of("keep = 7\ndelete_old = true") == KeepRules{7, {}, true});
  CHECK(rules_of("keep = 7\ndelete_old = false") == KeepRules{7, {}, false});
  for (const char* wrong : {"\"90\"", "\"days\"", "\"0 days\"", "\"90 fortnights\"", "\"3m\"",
                            "\"-1d\"", "0", "\"\""}) {
    INFO(wrong);
    const auto config = parse_agent_config("data.keep = " + std::string(wrong), "agent.toml");
    REQUIRE_FALSE(config);
    CHECK(config.error().message.find("agent.toml:1: data.keep: is ") == 0);
  }
}

TEST_CASE("data.rename gives columns the names of the job", "[agent][config]") {
  const auto config =
      parse_agent_config(R"(data.rename = { CO2_ppm = "co2", "sensor.a" = "a" })", "a.toml");
  REQUIRE(config);
  CHECK(config->renamed ==
        std::map<std::string, std::string>{{"CO2_ppm", "co2"}, {"sensor.a", "a"}});
  const auto again = parse_agent_config(agent_config_text(*config), "again");
  CHECK((again && *again == *config));
  for (const auto& [wrong, remedy] : {std::pair{R"({ sensor.a = "a" })", "quote names"},
                                      {R"(["a"])", "a table such as"},
                                      {R"({ a = "" })", "1 to 256 bytes"}}) {
    const auto refused = parse_agent_config("data.rename = " + std::string(wrong), "a.toml");
    REQUIRE_FALSE(refused);
    CHECK(refused.error().message.find(remedy) != std::string::npos);
  }
}

TEST_CASE("data.paths gives single jobs their own data", "[agent][config]") {
  auto config =
      parse_agent_config("[data.paths]\nsounds = \"wav\"\n\"room.2\" = \"/log\"", "a.toml");
  REQUIRE(config);
  const auto again = parse_agent_config(agent_config_text(*config), "again");
  CHECK((again && *again == *config));
  CHECK(merge_agent_config(*config, {}));
  config->data_path = "/all";
  const AgentConfig placed =
      with_paths_of(*config, "/etc/a.toml", [](const std::string&) { return false; });
  CHECK(placed.data_path_of("sounds") == "/etc/wav");
  CHECK(placed.data_path_of("room.2") == "/log");
  CHECK(placed.data_path_of("room") == "/all");
  for (const auto& [wrong, remedy] : {std::pair{R"({ room.2 = "a" })", "quote names"},
                                      {R"("a")", "a table such as"},
                                      {R"({ "a b" = "a" })", "not a valid job name"},
                                      {R"({ a = "" })", "1 to 4000 bytes"}}) {
    const auto refused = parse_agent_config("data.paths = " + std::string(wrong), "a.toml");
    REQUIRE_FALSE(refused);
    CHECK(refused.error().message.find(remedy) != std::string::npos);
  }
}

TEST_CASE("data.watch names another path for the alarms of a job", "[agent][config]") {
  const auto config = parse_agent_config(
      "[data]\npath = \"/all\"\npaths.a = \"/a\"\npaths.door = \"/photos\"\nwatch.door = "
      "\"camera\"",
      "a.toml");
  REQUIRE(config);
  const auto again = parse_agent_config(agent_config_text(*config), "again");
  CHECK((again && *again == *config));
  const AgentConfig placed =
      with_paths_of(*config, "/etc/a.toml", [](const std::string&) { return false; });
  CHECK(placed.watched_path_of("door") == "/etc/camera");
  CHECK(placed.data_path_of("door") == "/photos");
  CHECK(placed.watched_path_of("a") == "/a");
  CHECK(placed.watched_path_of("b") == "/all");
}

TEST_CASE("predict takes a board's configuration for data that it reads once", "[agent][config]") {
  const AgentCommand command =
      parse_agent_options({"predict", "m", "log.csv", "--config", "a.toml"});
  const auto& options = std::get<FollowOptions>(command);
  CHECK(options.once);
  CHECK(options.predict.data == "log.csv");
  CHECK_FALSE(
      std::get<FollowOptions>(parse_agent_options({"predict", "m", "--config", "a.toml"})).once);
}

}  // namespace config_keep_test
}  // namespace signet
