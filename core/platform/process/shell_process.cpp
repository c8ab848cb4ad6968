#include "core/platform/process/shell_process.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstring>
#include <string_view>
#include <utility>

#include <fcntl.h>
#include <poll.h>
#include <sys/wait.h>
#include <unistd.h>

#include "core/platform/system_calls.hpp"
#include "core/platform/system_error.hpp"

namespace signet {
namespace shell_process_detail {

// The shell's standard input is a pipe that ends when this process dies. A watcher then ends the
// group. The shell's own standard error is closed, because it would report each command that a
// signal ends.
constexpr const char* kScript = R"(exec 3<&0 </dev/null
eval "$1" 3<&- & command=$!
exec >/dev/null 2>&1
{ read -r line <&3; rm -f "$2"; kill 0; } &
wait "$command"; code=$?
kill -KILL "$!"; wait; exit "$code")";
// Shells add this to the number of the signal that ended a command.
constexpr int kSignalBase = 128;

/// This process's environment with `variables` in the place of those of their names.
std::vector<char*> environment_with(std::vector<std::string>& variables) {
  std::vector<char*> all;
  all.reserve(variables.size());
  for (std::string& variable : variables) all.push_back(variable.data());
  for (char** each = process_environment(); *each != nullptr; ++each) {
    const std::string_view given(*each);
    const std::string_view name = given.substr(0, given.find('=') + 1);
    const bool replaced = std::ranges::any_of(
        variables, [&](const std::string& variable) { return variable.starts_with(name); });
    if (!replaced) all.push_back(*each);
  }
  all.push_back(nullptr);
  return all;
}

/// In the child of a process with threads: nothing here may allocate.
[[noreturn]] void become_shell(char* const* words, char* const* environment, int lifeline,
                               int errors) {
  ::setpgid(0, 0);
  ::dup2(lifeline, STDIN_FILENO);
  ::fcntl(STDIN_FILENO, F_SETFD, 0);  // in case both are the same descriptor
  ::dup2(errors, STDERR_FILENO);
  ::execve("/bin/sh", words, environment);
  ::_exit(127);
}

void close_all(std::initializer_list<int> descriptors) {
  for (const int fd : descriptors)
    if (fd >= 0) ::close(fd);
}

void write_error(std::string_view text) {
  while (!text.empty()) {
    const ssize_t count = ::write(STDERR_FILENO, text.data(), text.size());
    if (count < 0 && errno != EINTR) return;
    text.remove_prefix(static_cast<std::size_t>(std::max<ssize_t>(count, 0)));
  }
}

}  // namespace shell_process_detail

/// The group of its own allows to signal everything that the shell starts.
Result<ShellProcess> ShellProcess::start(const ShellCommand& command) {
  using namespace shell_process_detail;
  std::string shell = "sh", option = "-c", script = kScript, text = command.text,
              file = command.private_file;
  std::vector<std::string> variables = command.variables;
  const std::array<char*, 7> words{shell.data(), option.data(), script.data(), shell.data(),
                                   text.data(),  file.data(),   nullptr};
  const auto environment = environment_with(variables);
  std::array<int, 2> lifeline{-1, -1}, errors{-1, -1};
  const pid_t child = open_pipe(lifeline) && open_pipe(errors) ? ::fork() : -1;
  if (child == 0) become_shell(words.data(), environment.data(), lifeline[0], errors[1]);
  const int failed = errno;
  close_all({lifeline[0], errors[1]});
  if (child < 0) {
    close_all({lifeline[1], errors[0]});
    return system_error(failed, command.text, "cannot be started");
  }
  ::fcntl(errors[0], F_SETFL, O_NONBLOCK);
  ::setpgid(child, child);  // whoever of both is first
  return ShellProcess(child, errors[0], lifeline[1]);
}

ShellProcess::ShellProcess(ShellProcess&& other) noexcept
    : id_(std::exchange(other.id_, 0)),
      errors_(std::exchange(other.errors_, -1)),
      lifeline_(std::exchange(other.lifeline_, -1)),
      status_(other.status_),
      ended_(std::exchange(other.ended_, true)),
      last_(std::move(other.last_)) {}

ShellProcess::~ShellProcess() {
  if (!ended_) {
    signal(SIGKILL);
    while (::waitpid(id_, &status_, 0) < 0 && errno == EINTR) continue;
  }
  shell_process_detail::close_all({errors_, lifeline_});
}

void ShellProcess::pass_errors(Duration wait) {
  const auto milliseconds = std::chrono::ceil<std::chrono::milliseconds>(wait).count();
  pollfd item{errors_, POLLIN, 0};
  if (::poll(&item, 1, static_cast<int>(milliseconds)) <= 0) return;
  std::array<char, 4096> piece{};
  ssize_t count = 0;
  while ((count = ::read(errors_, piece.data(), piece.size())) > 0) {
    const std::string_view text(piece.data(), static_cast<std::size_t>(count));
    shell_process_detail::write_error(text);
    last_.add(text);
  }
  // The command has closed its standard error, and poll() would not wait any more.
  if (count == 0) ::close(std::exchange(errors_, -1));
}

bool ShellProcess::ended() {
  if (ended_) return true;
  // Its number is not free for another process before the second call.
  siginfo_t about{};
  if (::waitid(P_PID, static_cast<id_t>(id_), &about, WEXITED | WNOHANG | WNOWAIT) != 0 ||
      about.si_pid == 0)
    return false;
  signal(SIGTERM);
  ::waitpid(id_, &status_, 0);
  pass_errors(Duration::zero());
  return ended_ = true;
}

void ShellProcess::signal(int number) const {
  ::kill(-id_, number);
}

ProcessEnding ShellProcess::ending() const {
  using shell_process_detail::kSignalBase;
  const int code = WIFEXITED(status_) ? WEXITSTATUS(status_) : kSignalBase + WTERMSIG(status_);
  const char* name = code > kSignalBase ? ::strsignal(code - kSignalBase) : nullptr;
  if (name == nullptr)
    return {false, static_cast<unsigned>(code), "exit code " + std::to_string(code)};
  const auto number = static_cast<unsigned>(code - kSignalBase);
  return {true, number, "signal " + std::to_string(number) + " (" + name + ")"};
}

}  // namespace signet
