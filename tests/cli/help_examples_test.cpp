// The help of every command has an example that the program accepts.
#include <iomanip>
#include <sstream>
#include <string>
#include <variant>
#include <vector>

#include "agent/config/options.hpp"
#include "cli/commands/options.hpp"
#include "coordinator/config/options.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace help_examples_test {

using Words = std::vector<std::string>;

/// The words of a command line, without quotes, sudo and a redirection.
Words words_of(const std::string& line) {
  Words words;
  std::istringstream stream(line);
  for (std::string word; stream >> std::quoted(word, '\'') && word != ">";)
    if (word != "sudo") words.push_back(word);
  return words;
}

/// Done and no text if the arguments are a command to run.
template <typename Parse>
ExitNow outcome(Parse parse, const Words& arguments) {
  const auto parsed = parse(arguments);
  const auto* exit = std::get_if<ExitNow>(&parsed);
  return exit != nullptr ? *exit : ExitNow{ExitCode::Done, ""};
}

/// The indented lines below a heading of a help text, as words, without continuation lines.
std::vector<Words> section(const std::string& help, const std::string& heading) {
  std::vector<Words> found;
  const auto at = help.find("\n" + heading);
  if (at == std::string::npos) return found;
  std::istringstream lines(help.substr(help.find('\n', at + 1) + 1));
  for (std::string line; std::getline(lines, line) && line.starts_with("  ");)
    if (!line.starts_with("   ")) found.push_back(words_of(line));
  return found;
}

template <typename Parse>
void check_examples(const std::string& program, Parse parse, std::size_t commands_min) {
  const std::string help = outcome(parse, {"--help"}).text;
  auto commands = section(help, "Subcommands:");
  if (commands.empty()) commands = section(help, "SUBCOMMANDS:");  // newer CLI11
  CHECK(commands.size() >= commands_min);
  for (const Words& row : commands) {
    const std::string& command = row.at(0);
    INFO(program << " " << command);
    const auto examples = section(outcome(parse, {command, "--help"}).text, "Example");
    CHECK_FALSE(examples.empty());
    for (const Words& example : examples) {
      CHECK(example.at(0) == program);
      CHECK(example.at(1) == command);
      const ExitNow parsed = outcome(parse, Words(example.begin() + 1, example.end()));
      INFO(parsed.text);
      CHECK(parsed.code == ExitCode::Done);
    }
  }
}

TEST_CASE("the help of every command has examples whose options are accepted", "[cli][docs]") {
  check_examples("signet", parse_signet_options, 16);
  check_examples("signet-agent", parse_agent_options, 6);
  check_examples("signet-coordinator", parse_coordinator_options, 5);
}

TEST_CASE("an example with an unknown option would be seen", "[cli][docs]") {
  const auto examples = section("Usage\nExample:\n  sudo signet status --jsno > out\n", "Example");
  REQUIRE(examples == std::vector<Words>{{"signet", "status", "--jsno"}});
  CHECK(outcome(parse_signet_options, {"status", "--jsno"}).code == ExitCode::Usage);
}

}  // namespace help_examples_test
}  // namespace signet
