#pragma once

#include <atomic>
#include <functional>
#include <mutex>
#include <optional>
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
  struct Problem {
    /// With the last line of its standard error: "ended with exit code 1: NameError: ...".
    std::string text;
    std::optional<ProcessEnding> ending;  ///< none if it could not be started
    bool gave_up = false;                 ///< it failed too often, and is not started again
  };

  /// `changed` is called on another thread when problem() has changed.
  SupervisedProgram(ShellCommand command, std::function<void()> changed,
                    RestartPolicy policy = RestartPolicy());
  SupervisedProgram(const SupervisedProgram&) = delete;
  SupervisedProgram& operator=(const SupervisedProgram&) = delete;
  /// Ends the command with SIGTERM, and after three seconds with SIGKILL.
  ~SupervisedProgram();

  /// Tells that the program does its work, so that its end is no failed start. Any thread may call
  /// this and problem().
  void note_success();
  /// How the program last ended; none if it has not ended since note_success().
  std::optional<Problem> problem() const;

 private:
  void run();
  struct Ending {
    std::optional<ProcessEnding> process;  ///< none if it could not be started
    std::string
        reason;  ///< ": " and the last line of its standard error; "" if it says nothing new
  };
  Ending run_once();
  void wait(Duration time) const;
  void set_problem(Problem problem);

  ShellCommand command_;
  std::function<void()> changed_;
  RestartPolicy policy_;
  mutable std::mutex mutex_;  // of problem_
  std::optional<Problem> problem_;
  std::atomic<bool> stopping_ = false, succeeded_ = false;
  std::thread thread_;  // last, because it uses all other members
};

}  // namespace signet
