#include "cli/options.hpp"
#include "cli/qr_code.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace run_options_test {

using Words = std::vector<std::string>;

template <typename Command>
Command command_of(const Words& words) {
  const auto parsed = parse_signet_options(words);
  if (const auto* now = std::get_if<ExitNow>(&parsed)) FAIL(now->text);
  REQUIRE(std::holds_alternative<Command>(parsed));
  return std::get<Command>(parsed);
}

void check_refused(const Words& words, const std::string& part) {
  const auto parsed = parse_signet_options(words);
  REQUIRE(std::holds_alternative<ExitNow>(parsed));
  const auto& now = std::get<ExitNow>(parsed);
  INFO(now.text);
  CHECK(now.code == ExitCode::Usage);
  CHECK(now.text.find(part) != std::string::npos);
}

TEST_CASE("signet page and rounds take every option", "[cli]") {
  CHECK(command_of<PageCommand>({"page"}) == PageCommand{});
  PageCommand page;
  page.asked.control_path = "c";
  page.asked.json = true;
  CHECK(command_of<PageCommand>({"page", "--control", "c", "--json"}) == page);

  CHECK(command_of<RoundsCommand>({"rounds"}) == RoundsCommand{});
  RoundsCommand rounds;
  rounds.asked.state_file = "run.signet";
  rounds.asked.timeout = std::chrono::seconds(9);
  rounds.csv = true;
  rounds.last = 100;
  CHECK(command_of<RoundsCommand>({"rounds", "--state", "run.signet", "--csv", "--last", "100",
                                   "--timeout-s", "9"}) == rounds);
}

TEST_CASE("wrong options of signet page and rounds are named", "[cli]") {
  check_refused({"page", "--timeout-s", "0"}, "--timeout-s: is 0");
  check_refused({"page", "--csv"}, "--csv");
  check_refused({"rounds", "--csv", "--json"}, "--csv and --json cannot be used together");
  check_refused({"rounds", "--last", "0"}, "--last: is 0; must be 1 or more");
  check_refused({"rounds", "--last", "all"}, "--last: is 'all'");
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
