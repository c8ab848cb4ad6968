#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <sys/types.h>

#include "core/base/result.hpp"
#include "core/base/time.hpp"

namespace signet {

/// A program that runs without a shell, and whose output is read through a pipe. It gets none of
/// the variables by which this process talks to its service manager. Only the destructor and
/// read() with a time wait, so that an event loop can use it.
class ChildProcess {
 public:
  /// What read() gets. The rest is dropped, except that `Results` shares the standard error.
  enum class Reads { Results, OnlyResults, Errors };
  struct Command {
    std::vector<std::string> words;
    std::string_view input = {};  ///< all of its standard input
    Reads reads = Reads::Results;
    std::string program = {};  ///< "": the first word, which is looked up in the path
  };
  struct Ending {
    bool by_signal = false;
    int number = 0;  ///< of the signal, or the exit code

    /// Such as "exit code 1" or "signal 9".
    std::string text() const;
  };

  /// Fails with Missing or Denied if it cannot be run, and if the input does not fit into a pipe.
  static Result<ChildProcess> start(const Command& command);
  ChildProcess(ChildProcess&& other) noexcept;
  ChildProcess& operator=(ChildProcess&&) = delete;
  /// Asks a running program to end, and kills it after a second.
  ~ChildProcess();

  /// Appends at most 1 MiB of the output that has arrived, or that arrives `within` this time.
  /// Returns false once it has ended.
  bool read(std::string& into, Duration within = Duration::zero());
  /// None while it runs.
  std::optional<Ending> ending();
  void kill();

 private:
  ChildProcess(pid_t id, int output) : id_(id), output_(output) {}

  pid_t id_;
  int output_;
  std::optional<Ending> ending_;
};

}  // namespace signet
