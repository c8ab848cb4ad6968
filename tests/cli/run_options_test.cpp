#include "cli/asking.hpp"
#include "cli/qr_code.hpp"
#include "tests/cli/command_line.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace run_options_test {

using namespace test;

TEST_CASE("signet page and stop take the options of asking, each with its timeout", "[cli]") {
  CHECK(options_of<Asked>({"page"}) == Asked{});
  CHECK(options_of<Asked>({"page", "--control", "c", "--json"}) == Asked{std::nullopt, "c", true});
  CHECK(options_of<Asked>({"stop"}).timeout == std::chrono::minutes(10));
  CHECK(options_of<Asked>({"stop", "--timeout-s", "9"}).timeout == std::chrono::seconds(9));
}

TEST_CASE("wrong options of signet start, resume and runs are named", "[cli]") {
  check_usage({"start", "job.toml", "--agents", "0"}, "--agents: ");
  check_usage({"resume", "0"}, "run: must be 1 or more");
  check_usage({"resume", "--rounds", "many"}, "--rounds: is 'many'");
  check_usage({"resume", "--seed", "1"}, "--seed");
  check_usage({"runs", "1", "2", "--job"}, "--job: needs exactly one run");
}

TEST_CASE("wrong options of signet page and rounds are named", "[cli]") {
  check_usage({"page", "--timeout-s", "0"}, "--timeout-s: is 0");
  check_usage({"page", "--csv"}, "--csv");
  check_usage({"rounds", "--csv", "--json"}, "--csv and --json cannot be used together");
  check_usage({"rounds", "--last", "0"}, "--last: is 0; must be 1 or more");
  check_usage({"rounds", "--last", "all"}, "--last: is 'all'");
}

TEST_CASE("a link is drawn as a QR code with a light border", "[cli]") {
  const std::string code =
      qr_code("http://192.168.1.10:7380/?key=0123456789abcdef0123456789abcdef");
  std::vector<std::string> lines;
  for (std::size_t at = 0; at < code.size();) {
    const auto end = code.find('\n', at);
    REQUIRE(end != std::string::npos);
    lines.push_back(code.substr(at, end - at));
    at = end + 1;
  }
  // Version 4 has 33 dots on each side; with a border of 2 they are 37, two in a line.
  REQUIRE(lines.size() == 19);
  std::string light = "\x1b[40;97m";
  for (int i = 0; i < 37; ++i) light += "\u2588";
  CHECK(lines.front() == light + "\x1b[0m");
  // Below the border the finder pattern begins: a dark line of seven dots over one with light ones.
  CHECK(lines[1].find("\x1b[40;97m\u2588\u2588 \u2584\u2584\u2584\u2584\u2584 \u2588") == 0);
  CHECK(qr_code(std::string(5000, 'a')).empty());
}

}  // namespace run_options_test
}  // namespace signet
