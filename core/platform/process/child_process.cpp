#include "core/platform/process/child_process.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <thread>
#include <utility>

#include <fcntl.h>
#include <poll.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include "core/platform/system_calls.hpp"
#include "core/platform/system_error.hpp"

namespace signet {
namespace {

std::vector<char*> environment_of_child() {
  constexpr std::array kOwn{"NOTIFY_SOCKET=", "WATCHDOG_", "SIGNET_STATUS_FILE="};
  std::vector<char*> variables;
  for (char** each = process_environment(); *each != nullptr; ++each) {
    const std::string_view variable(*each);
    if (std::ranges::none_of(kOwn, [&](const char* start) { return variable.starts_with(start); }))
      variables.push_back(*each);
  }
  variables.push_back(nullptr);
  return variables;
}

/// The reading end of a pipe that has all of `text`; -1 with errno if that fails.
int pipe_with(std::string_view text) {
  std::array<int, 2> ends{};
  if (!open_pipe(ends)) return -1;
  ::fcntl(ends[1], F_SETFL, O_NONBLOCK);
  const bool fits = text.empty() || ::write(ends[1], text.data(), text.size()) == std::ssize(text);
  ::close(ends[1]);
  if (fits) return ends[0];
  ::close(ends[0]);
  errno = EMSGSIZE;
  return -1;
}

/// Returns 0 or an errno.
int spawn_child(const ChildProcess::Command& command, int input, int output, pid_t& id) {
  using Reads = ChildProcess::Reads;
  const bool reads_errors = command.reads == Reads::Errors;
  posix_spawn_file_actions_t actions;
  ::posix_spawn_file_actions_init(&actions);
  ::posix_spawn_file_actions_adddup2(&actions, input, STDIN_FILENO);
  ::posix_spawn_file_actions_adddup2(&actions, output,
                                     reads_errors ? STDERR_FILENO : STDOUT_FILENO);
  if (command.reads != Reads::Results)
    ::posix_spawn_file_actions_addopen(&actions, reads_errors ? STDOUT_FILENO : STDERR_FILENO,
                                       "/dev/null", O_WRONLY, 0);
  std::vector<std::string> texts = command.words;
  std::vector<char*> words(texts.size() + 1);
  std::ranges::transform(texts, words.begin(), [](std::string& text) { return text.data(); });
  const std::string& program = command.program.empty() ? texts.front() : command.program;
  const int failed = ::posix_spawnp(&id, program.c_str(), &actions, nullptr, words.data(),
                                    environment_of_child().data());
  ::posix_spawn_file_actions_destroy(&actions);
  return failed;
}

}  // namespace

std::string ChildProcess::Ending::text() const {
  return (by_signal ? "signal " : "exit code ") + std::to_string(number);
}

Result<ChildProcess> ChildProcess::start(const Command& command) {
  const int input = pipe_with(command.input);
  std::array<int, 2> output{-1, -1};
  pid_t id = 0;
  const int failed =
      input >= 0 && open_pipe(output) ? spawn_child(command, input, output[1], id) : errno;
  for (const int unused : {input, output[1], failed != 0 ? output[0] : -1})
    if (unused >= 0) ::close(unused);
  if (failed != 0) return system_error(failed, command.words.front(), "cannot be run");
  ::fcntl(output[0], F_SETFL, O_NONBLOCK);
  return ChildProcess(id, output[0]);
}

ChildProcess::ChildProcess(ChildProcess&& other) noexcept
    : id_(std::exchange(other.id_, 0)),
      output_(std::exchange(other.output_, -1)),
      ending_(other.ending_) {}

/// A process that hangs on a disk survives even SIGKILL, so no wait is endless.
ChildProcess::~ChildProcess() {
  if (id_ == 0) return;
  ::close(output_);
  for (const int signal : {SIGTERM, SIGKILL}) {
    if (!ending()) ::kill(id_, signal);
    for (int i = 0; i < 200 && !ending(); ++i)
      std::this_thread::sleep_for(std::chrono::milliseconds(5));
  }
}

bool ChildProcess::read(std::string& into, Duration within) {
  constexpr int kPiecesMax = 256;
  pollfd item{output_, POLLIN, 0};
  if (within > Duration::zero())
    ::poll(&item, 1,
           static_cast<int>(std::chrono::ceil<std::chrono::milliseconds>(within).count()));
  std::array<char, 4096> piece{};
  for (int i = 0; i < kPiecesMax; ++i) {
    const ssize_t count = ::read(output_, piece.data(), piece.size());
    if (count <= 0) return count < 0 && (errno == EAGAIN || errno == EINTR);
    into.append(piece.data(), static_cast<std::size_t>(count));
  }
  return true;
}

std::optional<ChildProcess::Ending> ChildProcess::ending() {
  int status = 0;
  if (!ending_ && ::waitpid(id_, &status, WNOHANG) != 0)
    ending_ = {!WIFEXITED(status), WIFEXITED(status) ? WEXITSTATUS(status) : WTERMSIG(status)};
  return ending_;
}

void ChildProcess::kill() {
  if (!ending()) ::kill(id_, SIGKILL);
}

}  // namespace signet
