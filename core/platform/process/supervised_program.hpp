#pragma once

#include <atomic>
#include <functional>
#include <mutex>
#include <string>
#include <thread>

#include "core/platform/process/restart_policy.hpp"
#include "core/platform/process/shell_process.hpp"

namespace signet {

/// Runs a shell command during the life of this object, and restarts it as RestartPolicy says. It
/// shares the standard output and error of this process, and ends with this process, however that
/// ends.
class SupervisedProgram {
 public:
  /// `changed` is called on another thread when problem() has changed.
  SupervisedProgram(ShellCommand command, std::function<void()> changed,
                    RestartPolicy policy = RestartPolicy());
  SupervisedProgram(const SupervisedProgram&) = delete;
  SupervisedProgram& operator=(const SupervisedProgram&) = delete;
  /// Ends the command with SIGTERM, and after three seconds with SIGKILL.
  ~SupervisedProgram();

  /// Tells that the program does its work, so that its end is no failed start. Any thread may call
  /// this and the functions below.
  void note_success();
  /// How the program last ended, with the last line of its standard error: "ended with exit code 1:
  /// NameError: ..."; "" if it has not ended since note_success().
  std::string problem() const;
  /// True if the program failed too often and is not started again.
  bool gave_up() const;

 private:
  void run();
  struct Ending {
    std::string how;  ///< see ShellProcess::ending()
    std::string
        reason;  ///< ": " and the last line of its standard error; "" if it says nothing new
  };
  Ending run_once();
  void wait(Duration time) const;
  void set_problem(std::string problem, bool gave_up);

  ShellCommand command_;
  std::function<void()> changed_;
  RestartPolicy policy_;
  mutable std::mutex mutex_;  // of the two below
  std::string problem_;
  bool gave_up_ = false;
  std::atomic<bool> stopping_ = false, succeeded_ = false;
  std::thread thread_;  // last, because it uses all other members
};

}  // namespace signet
