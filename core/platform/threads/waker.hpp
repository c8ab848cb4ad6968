#pragma once

#include <array>
#include <atomic>

namespace signet {

/// Wakes a waiting thread from another thread or a signal handler.
class Waker {
 public:
  Waker();  ///< aborts if the process has no free file descriptor
  ~Waker();
  Waker(const Waker&) = delete;
  Waker& operator=(const Waker&) = delete;

  void wake();   ///< async-signal-safe; several calls have the effect of one
  void drain();  ///< resets the descriptor; call it before handling the events
  int descriptor() const { return ends_[0]; }  ///< readable after wake()

 private:
  std::array<int, 2> ends_{};        // of a pipe
  std::atomic<bool> woken_ = false;  // set after the descriptor, to save read() calls in drain()
};

}  // namespace signet
