#pragma once

#include <string>
#include <vector>

#include <sys/types.h>

#include "core/base/result.hpp"
#include "core/base/time.hpp"
#include "core/platform/process/last_line.hpp"

namespace signet {

struct ShellCommand {
  std::string text;
  std::vector<std::string> variables = {};  ///< "NAME=value", added to its environment
  /// Deleted if this process ends while the command runs, for example because it is killed.
  std::string private_file = {};
};

struct ProcessEnding {
  bool by_signal = false;
  unsigned number = 0;  ///< of the signal, or the exit code
  std::string text;     ///< "exit code 1" or "signal 9 (Killed)"
};

/// A running shell command and everything it starts, which end with this process however that ends.
/// Its standard error passes through this process, which remembers the last line. Used by one
/// thread.
class ShellProcess {
 public:
  /// Fails with Unavailable.
  static Result<ShellProcess> start(const ShellCommand& command);
  ShellProcess(ShellProcess&& other) noexcept;
  ShellProcess& operator=(ShellProcess&&) = delete;
  ~ShellProcess();

  /// Copies its standard error to ours, for at most `wait` while there is none.
  void pass_errors(Duration wait);
  /// True if the command has ended. What it left running is then told to end.
  bool ended();
  /// Sends a signal to the command and everything it started.
  void signal(int number) const;
  /// Valid after it has ended.
  ProcessEnding ending() const;
  /// The last line of its standard error; "" if that was empty.
  const std::string& last_error() const { return last_.text(); }

 private:
  ShellProcess(pid_t id, int errors, int lifeline)
      : id_(id), errors_(errors), lifeline_(lifeline) {}

  pid_t id_;
  int errors_;    // pipe from its standard error
  int lifeline_;  // pipe to the shell, which ends the command when it is closed
  int status_ = 0;
  bool ended_ = false;
  LastLine last_;
};

}  // namespace signet
