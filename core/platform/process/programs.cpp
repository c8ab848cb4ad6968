#include <cerrno>
#include <chrono>
#include <thread>

#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include "core/platform/clock.hpp"
#include "core/platform/process/child_process.hpp"
#include "core/platform/process/process.hpp"
#include "core/platform/system_calls.hpp"
#include "core/platform/system_error.hpp"

namespace signet {
namespace {

// Exit code of the child if posix_spawn() cannot report that the program does not exist
// (posix_spawn(3p)). Shells and env(1) use the same code.
constexpr int kNoSuchProgram = 127;

std::vector<char*> words_of(const std::vector<std::string>& command) {
  std::vector<char*> words;
  words.reserve(command.size() + 1);
  for (const std::string& word : command) words.push_back(const_cast<char*>(word.c_str()));
  words.push_back(nullptr);
  return words;
}

Error not_run(int error, const std::vector<std::string>& command) {
  return system_error(error, command.front(), "cannot be run");
}

// The status as returned by waitpid(2).
int wait_for(pid_t pid) {
  int status = 0;
  while (::waitpid(pid, &status, 0) < 0 && errno == EINTR) {
  }
  return status;
}

bool was_missing(int status) {
  return WIFEXITED(status) && WEXITSTATUS(status) == kNoSuchProgram;
}

}  // namespace

Result<int> run_program(const std::vector<std::string>& command) {
  const auto words = words_of(command);
  pid_t child = 0;
  const int failed =
      ::posix_spawnp(&child, words.front(), nullptr, nullptr, words.data(), process_environment());
  if (failed != 0) return not_run(failed, command);
  const int status = wait_for(child);
  if (was_missing(status)) return not_run(ENOENT, command);
  if (WIFEXITED(status)) return WEXITSTATUS(status);
  return Error{ErrorKind::Unavailable,
               command.front() + " was ended by signal " + std::to_string(WTERMSIG(status))};
}

Result<std::string> output_of_program(const std::vector<std::string>& command, Duration timeout,
                                      std::size_t bytes_max) {
  auto child = ChildProcess::start({.words = command, .reads = ChildProcess::Reads::OnlyResults});
  if (!child) return child.error();
  const Instant end = steady_now() + timeout;
  std::string output;
  for (bool has_more = true; has_more || !child->ending();) {
    if (!has_more) std::this_thread::sleep_for(std::chrono::milliseconds(1));
    has_more = child->read(output, end - steady_now());
    if (steady_now() < end && output.size() <= bytes_max) continue;
    child->kill();
    return Error{ErrorKind::Unavailable, command.front() + ": did not end in time"};
  }
  const auto [by_signal, number] = child->ending().value_or(ChildProcess::Ending());
  if (!by_signal && number == kNoSuchProgram) return not_run(ENOENT, command);
  if (by_signal || number != 0) return Error{ErrorKind::Unavailable, command.front() + ": failed"};
  return output;
}

}  // namespace signet
