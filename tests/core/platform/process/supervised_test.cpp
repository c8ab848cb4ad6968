// Programs that this process starts and restarts.
#include <atomic>
#include <chrono>
#include <csignal>
#include <fstream>
#include <string>

#include <poll.h>
#include <sys/wait.h>
#include <unistd.h>

#include "core/platform/process/last_line.hpp"
#include "core/platform/process/restart_policy.hpp"
#include "core/platform/process/shell_process.hpp"
#include "core/platform/process/supervised_program.hpp"
#include "core/platform/system_calls.hpp"
#include "tests/core/platform/temporary_folder.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/eventually.hpp"

namespace signet {
namespace {

using namespace std::chrono_literals;
using test::eventually;
using test::TemporaryFolder;

const RestartPolicy kQuick(1ms);

std::size_t lines_of(const std::string& path) {
  std::ifstream file(path);
  std::size_t lines = 0;
  for (std::string line; std::getline(file, line);) ++lines;
  return lines;
}

}  // namespace

TEST_CASE("a program that fails at each start is given up, with a growing wait before that",
          "[core][platform]") {
  RestartPolicy policy(1s);
  CHECK(policy.ended(false, 0s) == 1s);
  CHECK(policy.ended(false, 0s) == 2s);
  CHECK(policy.ended(false, 1h) == 4s);
  CHECK_FALSE(policy.ended(false, 0s));
}

TEST_CASE("a program that worked is always started again, with a growing wait",
          "[core][platform]") {
  RestartPolicy policy(1s);
  for (const Duration expected : {1s, 2s, 4s, 8s, 16s, 32s, 60s, 60s})
    CHECK(policy.ended(true, 1s) == expected);
  SECTION("which begins anew after it worked for ten minutes") {
    CHECK(policy.ended(true, 10min) == 1s);
    CHECK(policy.ended(true, 1s) == 2s);
  }
  SECTION("and its failed starts count from then on") {
    for (int start = 0; start < 3; ++start) CHECK(policy.ended(false, 1s) == 60s);
    CHECK_FALSE(policy.ended(false, 1s));
  }
}

TEST_CASE("the last line of an output has no control characters and a limited length",
          "[core][platform]") {
  LastLine last;
  CHECK(last.text().empty());
  last.add("Traceback\n  File \"a.p");
  last.add("y\"\nNameError: \x1b[1mx\x07\r\n\n   \n");
  CHECK(last.text() == "NameError: [1mx");
  last.add("  50 %");
  CHECK(last.text() == "50 %");
  last.add("\n" + std::string(1000, 'x'));
  CHECK(last.text() == std::string(LastLine::kBytesMax, 'x'));
}

SupervisedProgram::Problem problem_of(const SupervisedProgram& program) {
  return program.problem().value_or(SupervisedProgram::Problem());
}

TEST_CASE("a supervised program that fails says how, and is given up", "[core][platform]") {
  TemporaryFolder folder;
  const std::string starts = folder.path() + "/starts";
  std::atomic<int> changes = 0;
  const SupervisedProgram program(
      {.text = "echo >>\"$STARTS\"; echo no such thing >&2; exit 3",
       .variables = {"STARTS=" + starts}},
      [&] { ++changes; }, kQuick);
  REQUIRE(eventually([&] { return problem_of(program).gave_up; }));
  CHECK(problem_of(program).text == "failed 4 times in a row, with exit code 3: no such thing");
  CHECK(lines_of(starts) == 4);
  CHECK(eventually([&] { return changes == 4; }));
}

TEST_CASE("a signal that ends a supervised program is named", "[core][platform]") {
  const SupervisedProgram program({.text = "sh -c 'kill -KILL $$'"}, [] {}, kQuick);
  REQUIRE(eventually([&] { return problem_of(program).gave_up; }));
  CHECK(problem_of(program).text == "failed 4 times in a row, with signal 9 (Killed)");
}

TEST_CASE("a supervised program that had success is not given up", "[core][platform]") {
  TemporaryFolder folder;
  const std::string starts = folder.path() + "/starts";
  const std::string may_end = folder / "may-end";
  SupervisedProgram program(
      {.text = R"(echo >>"$STARTS"; until rm "$MAY_END" 2>/dev/null; do sleep 0.01; done; exit 1)",
       .variables = {"STARTS=" + starts, "MAY_END=" + may_end}},
      [] {}, kQuick);
  for (std::size_t start = 1; start <= 7; ++start) {
    REQUIRE(eventually([&] { return lines_of(starts) == start; }));
    program.note_success();
    std::ofstream(may_end).close();
  }
  CHECK_FALSE(problem_of(program).gave_up);
}

TEST_CASE("everything that a supervised program started ends with it", "[core][platform]") {
  TemporaryFolder folder;
  const std::string file = folder.path() + "/pid";
  pid_t sleeper = 0;
  {
    const SupervisedProgram program(
        {.text = "sleep 600 & echo $! >\"$FILE\"; wait", .variables = {"FILE=" + file}}, [] {});
    REQUIRE(eventually([&] { return static_cast<bool>(std::ifstream(file) >> sleeper); }));
    CHECK(::kill(sleeper, 0) == 0);
    CHECK_FALSE(program.problem().has_value());
  }
  // Without a parent, it is init that has to reap it.
  CHECK(eventually([&] {
    std::ifstream state("/proc/" + std::to_string(sleeper) + "/stat");
    std::string id, name, letter;
    return !(state >> id >> name >> letter) || letter == "Z";
  }));
}

TEST_CASE("a command and its private file do not outlive a killed parent", "[core][platform]") {
  TemporaryFolder folder;
  const std::string file = folder / "secret";
  std::ofstream(file) << "secret";
  std::array<int, 2> output{};
  REQUIRE(open_pipe(output));
  const pid_t parent = ::fork();
  if (parent == 0) {
    ::dup2(output[1], STDOUT_FILENO);
    const auto process =
        ShellProcess::start({.text = "sleep 600 & echo; wait", .private_file = file});
    ::_exit(process ? ::pause() : 1);
  }
  ::close(output[1]);
  char started = 0;
  CHECK(::read(output[0], &started, 1) == 1);
  CHECK(::access(file.c_str(), F_OK) == 0);
  ::kill(parent, SIGKILL);
  ::waitpid(parent, nullptr, 0);
  pollfd closed{output[0], POLLIN, 0};
  CHECK(::poll(&closed, 1, 20'000) == 1);
  CHECK(::access(file.c_str(), F_OK) != 0);
  ::close(output[0]);
}

}  // namespace signet
