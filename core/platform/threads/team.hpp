#pragma once

#include <atomic>
#include <condition_variable>
#include <cstddef>
#include <functional>
#include <mutex>
#include <thread>
#include <vector>

#include "core/base/time.hpp"

namespace signet {

/// Threads that run the tasks of a computation in parallel. The caller is one of them. The others
/// are started by the first run() that needs them.
///
/// Only one thread at a time may call run(). Tasks see all changes that were made before run(), and
/// the caller sees all changes that tasks made. An exception in a task terminates the process.
class Team {
 public:
  /// `thread` is less than threads() and than the number of tasks.
  using Step = std::function<void(std::size_t task, std::size_t thread)>;

  /// `threads` includes the caller and must be at least 1.
  explicit Team(std::size_t threads);
  ~Team();
  Team(const Team&) = delete;
  Team& operator=(const Team&) = delete;

  std::size_t threads() const { return threads_; }

  /// Calls compute(task, thread) for tasks 0 to count - 1 in parallel. merge(task, thread) follows
  /// on the same thread, for one task at a time and in the order of the tasks. If the tasks of the
  /// last run were shorter than the time to wake a thread, the caller runs all of them.
  void run(std::size_t count, const Step& compute, const Step& merge);

 private:
  struct Round {
    std::size_t count = 0, taken = 0, merged = 0;  // tasks
    const Step* compute = nullptr;
    const Step* merge = nullptr;
    Duration poll{};
  };

  /// Waits until ready(). Polls for a fraction of a task's time first: most waits are short, and a
  /// sleeping thread may wake late or on the core of another.
  template <typename Ready>
  void wait(std::condition_variable& signal, std::unique_lock<std::mutex>& lock, Ready ready);
  void help(std::size_t thread);
  /// Runs tasks until all are taken, and returns their number.
  std::size_t work(std::size_t thread, std::unique_lock<std::mutex>& lock);

  const std::size_t threads_;
  Duration task_time_ = Duration::max();  // per task, in the last run
  std::mutex mutex_;
  std::condition_variable begun_, merged_;
  Round round_;
  std::atomic<unsigned> changes_ = 0;  // of round_, for polling without the mutex
  bool ending_ = false;
  std::vector<std::thread> helpers_;  // last, because they use all other members
};

}  // namespace signet
