#pragma once

#include <condition_variable>
#include <cstddef>
#include <functional>
#include <mutex>
#include <thread>
#include <vector>

namespace signet {

/// Threads for parallel loops. The assignment of items to threads is not deterministic, so `body`
/// must not depend on it.
class Pool {
 public:
  /// `threads` must be at least 1 and includes the calling thread.
  explicit Pool(std::size_t threads);
  ~Pool();
  Pool(const Pool&) = delete;
  Pool& operator=(const Pool&) = delete;

  using Body = std::function<void(std::size_t item, std::size_t worker)>;
  /// Calls body(item, worker) once for each item in [0, items) and waits for all calls. Parallel
  /// calls have different workers in [0, threads()), which can be used to select scratch memory.
  /// Must not be called in parallel or from a body.
  void run(std::size_t items, const Body& body);

  std::size_t threads() const { return threads_.size() + 1; }

 private:
  void serve(std::size_t worker);
  void take_items(std::unique_lock<std::mutex>& lock, std::size_t worker);

  std::mutex mutex_;
  std::condition_variable work_, done_;
  const Body* body_ = nullptr;  // null while no loop runs
  std::size_t items_ = 0, next_ = 0, busy_ = 0;
  bool stopping_ = false;
  std::vector<std::thread> threads_;
};

}  // namespace signet
