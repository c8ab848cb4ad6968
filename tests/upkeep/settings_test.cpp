#include <filesystem>
#include <string>

#include "agent/config/config_keys.hpp"
#include "agent/upkeep/saved_settings.hpp"
#include "coordinator/upkeep/setting_desk.hpp"
#include "tests/core/platform/temporary_folder.hpp"
#include "tests/support/catch.hpp"

namespace signet::test {
namespace {

SettingOutcome outcome_with(AgentConfig& config, const std::string& key, const std::string& value) {
  return apply_settings({{key, value}}, config).at(0).outcome;
}

}  // namespace

TEST_CASE("a board takes only the listed settings, whatever the coordinator sends", "[upkeep]") {
  AgentConfig before;
  before.data_path = "/srv/logs";
  for (const auto& key : agent_keys().keys()) {
    const std::string& path = key.info.path;
    if (path == "data.encoding" || path == "coordinator" || path.starts_with("training.")) continue;
    for (const char* value : {"on", "1", "/etc"}) {
      INFO(path << " = " << value);
      AgentConfig config = before;
      CHECK(outcome_with(config, path, value) == SettingOutcome::Refused);
      CHECK((config == before));
    }
  }
}

TEST_CASE("a board's agent.toml wins over a setting", "[upkeep]") {
  AgentConfig config;
  CHECK(outcome_with(config, "training.batch", "16") == SettingOutcome::Applied);
  CHECK(outcome_with(config, "training.batch", "8") == SettingOutcome::Overruled);
  CHECK(config.batch == 16);
  CHECK(outcome_with(config, "data.rename.ppm", "co2") == SettingOutcome::Applied);
  CHECK(outcome_with(config, "data.rename.ppm", "other") == SettingOutcome::Overruled);
  CHECK(config.renamed.at("ppm") == "co2");
  CHECK(outcome_with(config, "data.encoding", "no such encoding") == SettingOutcome::Refused);
}

TEST_CASE("a job's path must resolve inside data.path", "[upkeep]") {
  const TemporaryFolder folder;
  const std::string logs = folder.path() + "/logs";
  std::filesystem::create_directories(logs + "/pumps");
  std::filesystem::create_directories(logs + "-private");
  std::filesystem::create_directory_symlink(logs + "-private", logs + "/link");
  AgentConfig config;
  config.data_path = logs;
  for (const std::string& path : {std::string("/etc/passwd"), logs + "-private", logs + "/link",
                                  logs + "/../logs-private", logs + "/pumps/../.."}) {
    INFO(path);
    CHECK(outcome_with(config, "data.paths.j", path) != SettingOutcome::Applied);
    CHECK(config.data_path_of("j") == logs);
  }
  CHECK(outcome_with(config, "data.paths.j", logs + "/pumps") == SettingOutcome::Applied);
  CHECK(config.data_path_of("j").ends_with("/logs/pumps"));
}

TEST_CASE("the desk sends only differences, and adopts what a restored backup lacks", "[upkeep]") {
  SettingDesk desk;
  const Instant now{};
  const Setting batch{"training.batch", "16"},
      known{"data.encoding", "latin1", SettingOutcome::Applied};
  CHECK(!desk.set("east", {batch.key}));
  REQUIRE(desk.set("east", batch));
  desk.take_report(now, "east", {known});
  const auto sent = desk.take_changes(now);
  REQUIRE(sent.size() == 1);
  CHECK((sent[0].second.settings == std::vector{batch}));
  desk.take_report(now, "east", changed_settings({known}, sent[0].second.settings));
  CHECK(desk.take_changes(now + std::chrono::hours(1)).empty());
  CHECK(desk.boards().at("east").wanted.size() == 2);

  REQUIRE(desk.set("east", {known.key}));
  const auto cleared = desk.take_changes(now + std::chrono::hours(2));
  REQUIRE(cleared.size() == 1);
  CHECK((changed_settings({known, batch}, cleared[0].second.settings) == std::vector{batch}));
}

}  // namespace signet::test
