#include "agent/join/joined_config.hpp"

#include "agent/join/config_edit.hpp"
#include "core/identity/secret.hpp"
#include "tests/support/catch.hpp"

namespace signet {

namespace {

JoinToken two_addresses() {
  return {{"tcp://laptop.local:7300", "tcp://[fe80::1]:7300"},
          "rq:rM>}U?@Lns47E1%kR.o@n%FcmmsL/@{H8]yf7",
          Bytes(kSecretBytes)};
}

}  // namespace

TEST_CASE("the key pair is stored beside its configuration", "[agent][join]") {
  CHECK(key_path_of("/etc/signet/agent.toml") == "/etc/signet/agent.key");
  CHECK(key_path_of("agent.toml") == "agent.key");
  CHECK(key_path_of("/etc/signet.d/agent") == "/etc/signet.d/agent.key");
  CHECK(key_path_of("board") == "board.key");
}

TEST_CASE("joining keeps the settings of the board and sets those of the coordinator",
          "[agent][join]") {
  AgentConfig before;
  before.name = "old";
  before.data_path = "/srv/data";
  before.shard = "1/4";
  before.log_level = "debug";
  const auto after = joined_config(before, {}, two_addresses(), "/k");
  CHECK(after.name.empty());
  CHECK(after.coordinator == "tcp://laptop.local:7300,tcp://[fe80::1]:7300");
  CHECK(after.server_key == two_addresses().server_key);
  CHECK(after.key_file == "/k");
  CHECK(after.data_path == "/srv/data");
  CHECK(after.shard == "1/4");
  CHECK(after.log_level == "debug");
  JoinOptions options;
  options.data_path = "/other";
  CHECK(joined_config(before, options, two_addresses(), "/k").data_path == "/other");
  // As it is written, it is read.
  const auto read = parse_agent_config(agent_config_text(after), "agent.toml");
  REQUIRE(read);
  CHECK(*read == after);
  CHECK(check_encryption(*read));
}

TEST_CASE("a board requests the name of its option, or else of its configuration",
          "[agent][join]") {
  AgentConfig before;
  CHECK(wanted_name(before, {}).empty());
  before.name = "attic";
  CHECK(wanted_name(before, {}) == "attic");
  JoinOptions options;
  options.name = "cellar";
  CHECK(wanted_name(before, options) == "cellar");
}

TEST_CASE("joining changes only the values of its own keys in a file", "[agent][join]") {
  JoinToken token = two_addresses();
  token.addresses = {"tcp://new:1"};
  JoinOptions options;
  options.data_path = "new \"log\".csv";
  const auto joined = [&](const std::string& text) {
    const auto before = parse_agent_config(text, "agent.toml");
    REQUIRE(before);
    const AgentConfig after = joined_config(*before, options, token, "k");
    const auto edited = joined_config_text(text, "agent.toml", after);
    REQUIRE(edited);
    CHECK((*parse_agent_config(*edited, "agent.toml") == after));
    return *edited;
  };
  const std::string key = "server_key = \"" + token.server_key + "\"";
  CHECK(joined("# coordinator = \"tcp://a:1\"\r\n'coordinator'='tcp://old:1' # B\xFCro\r\n"
               "key_file = '''k'''\r\nserver_key = \"\"\r\nencryption = \"on\"\r\n"
               "[data] # log\r\nshard = \"0/2\"\r\n[privacy]\r\nepsilon_max = 8.0 # ours") ==
        "# coordinator = \"tcp://a:1\"\r\n'coordinator'=\"tcp://new:1\" # B\xFCro\r\n"
        "key_file = '''k'''\r\n" +
            key +
            "\r\nencryption = \"on\"\r\n[data] # log\r\npath = \"new \\\"log\\\".csv\"\r\n"
            "shard = \"0/2\"\r\n[privacy]\r\nepsilon_max = 8.0 # ours");
  CHECK(joined(sample_agent_config()) == agent_config_text(joined_config({}, options, token, "k")));
  for (const char* text :
       {"", "# only a comment", "\xEF\xBB\xBF[privacy]\nepsilon_max = 8\n", "data = {}",
        "data = { shard = \"0/2\" }\nname = \"a\"", "data = { path = \"a\\\"b\" }\n",
        "data.path = \"\"\"\nlog\"\"\"\nencryption = 'off'\n", "[data.paths]\npath = \"a\"\n",
        "name = \"a\"\r[data]\rshard = \"0/2\"\r"}) {
    CAPTURE(text);
    CHECK(joined(text).find(key) != std::string::npos);
  }
  CHECK(joined(std::string("\xFF\xFE#\0a\0\n\0", 8)).find("#a\n") != std::string::npos);
  const auto escaped =
      joined_config_text(R"("n\u0061me" = "a")", "agent.toml", joined_config({}, {}, token, "k"));
  REQUIRE_FALSE(escaped);
  CHECK(escaped.error().message.find("settings cannot be changed") != std::string::npos);
}

}  // namespace signet
