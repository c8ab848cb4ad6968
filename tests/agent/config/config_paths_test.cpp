#include "agent/config/config_paths.hpp"

#include <set>

#include "tests/support/catch.hpp"

namespace signet {
namespace config_paths_test {

AgentConfig read(const std::string& file, const std::set<std::string>& there) {
  AgentConfig config;
  config.data_path = "data";
  config.key_file = "agent.key";
  return with_paths_of(config, file,
                       [&there](const std::string& path) { return there.contains(path); });
}

TEST_CASE("paths of a configuration count from its file's folder", "[agent][config]") {
  const AgentConfig config =
      read("/srv/board/agent.toml", {"/srv/board/data", "data", "/srv/board/agent.key"});
  CHECK(config.data_path == "/srv/board/data");
  CHECK(config.key_file == "/srv/board/agent.key");
  CHECK(read("board/agent.toml", {}).data_path == "board/data");  // named in the error
  CHECK(read("agent.toml", {"data"}).data_path == "data");
}

TEST_CASE("a path that is only there from the working folder counts from that", "[agent][config]") {
  const AgentConfig config = read("/srv/board/agent.toml", {"data", "agent.key"});
  CHECK(config.data_path == "data");
  CHECK(config.key_file == "agent.key");
}

TEST_CASE("an absolute path and one that is not set stay as they are", "[agent][config]") {
  AgentConfig config;
  config.data_path = "/data";
  const AgentConfig same =
      with_paths_of(config, "board/agent.toml", [](const std::string&) { return true; });
  CHECK(same == config);
}

}  // namespace config_paths_test
}  // namespace signet
