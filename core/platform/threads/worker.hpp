#pragma once

#include <condition_variable>
#include <deque>
#include <functional>
#include <mutex>
#include <thread>

#include "core/platform/threads/waker.hpp"

namespace signet {

/// A background thread for tasks that would block an event loop: gradients, evaluations, files.
/// Tasks run one after another; each returns a completion, which runs on the thread of the loop.
///
/// All functions must be called on the loop's thread. A mutex synchronises both threads, so that a
/// task sees everything that happened before post(), and its completion everything that the task
/// did.
class Worker {
 public:
  using Completion = std::function<void()>;
  using Task = std::function<Completion()>;

  /// `waker` is woken when a completion is ready, and must outlive the worker.
  explicit Worker(Waker& waker);
  /// Waits for the current task and drops all others.
  ~Worker();
  Worker(const Worker&) = delete;
  Worker& operator=(const Worker&) = delete;

  void post(Task task);
  /// Runs all ready completions on the calling thread.
  void complete();
  /// True if no task is running or queued; completions may be waiting.
  bool idle() const;

 private:
  void run();

  Waker& waker_;
  mutable std::mutex mutex_;
  std::condition_variable changed_;
  std::deque<Task> tasks_;
  std::deque<Completion> done_;
  bool busy_ = false, stopping_ = false;
  std::thread thread_;  // last, because it uses all members above
};

}  // namespace signet
