#include "core/platform/process/child_process.hpp"

#include <chrono>
#include <csignal>
#include <cstdlib>
#include <string>
#include <thread>
#include <utility>

#include "tests/support/catch.hpp"

namespace signet::test::child_process_test {

using Reads = ChildProcess::Reads;

/// The output and the ending of a program.
std::pair<std::string, std::string> outcome_of(const ChildProcess::Command& command) {
  auto child = ChildProcess::start(command);
  REQUIRE(child);
  std::string output;
  while (child->read(output, std::chrono::seconds(1))) continue;
  while (!child->ending()) std::this_thread::yield();
  return {output, child->ending().value_or(ChildProcess::Ending()).text()};
}

TEST_CASE("a child process gets its words and its input as they are", "[core][platform]") {
  CHECK(outcome_of({{"printf", "%s|", "a b", "$HOME", ""}}).first == "a b|$HOME||");
  CHECK(outcome_of({{"cat"}, "$(x)\n"}).first == "$(x)\n");
}

TEST_CASE("a child process tells its errors and how it has ended", "[core][platform]") {
  const auto failed =
      outcome_of({{"sh", "-c", "echo out; echo err >&2; exit 3"}, "", Reads::Errors});
  CHECK(failed.first == "err\n");
  CHECK(failed.second == "exit code 3");
  CHECK(outcome_of({{"sh", "-c", "kill -9 $$"}}).second == "signal 9");
  const auto missing = ChildProcess::start({{"/no/such/program"}});
  REQUIRE_FALSE(missing);
  CHECK(missing.error().kind == ErrorKind::Missing);
}

TEST_CASE("a child process cannot speak for the service", "[core][platform]") {
  ::setenv("WATCHDOG_USEC", "5000000", 1);
  const std::string variables = outcome_of({{"env"}}).first;
  ::unsetenv("WATCHDOG_USEC");
  CHECK(variables.contains("PATH="));
  CHECK_FALSE(variables.contains("WATCHDOG_USEC"));
}

TEST_CASE("a child process that ignores the request to end is killed", "[core][platform]") {
  std::string output;
  {
    auto child = ChildProcess::start({{"sh", "-c", "trap '' TERM; echo $$; exec sleep 600"}});
    REQUIRE(child);
    while (!output.contains('\n')) REQUIRE(child->read(output, std::chrono::seconds(1)));
    CHECK_FALSE(child->ending());
  }
  CHECK(::kill(std::stoi(output), 0) != 0);
}

}  // namespace signet::test::child_process_test
