#pragma once

#include <string>

#include "core/base/result.hpp"

namespace signet {

/// Reserves an existing file for one process, until the object or the process ends. It writes
/// nothing, so the file may be read-only, and other processes can still read it.
class ProcessLock {
 public:
  /// Fails with Mismatch, naming the holder, if another process keeps the lock for a second; with
  /// other kinds if the file cannot be opened, or its file system has no locks.
  static Result<ProcessLock> take(const std::string& path);
  /// True if a lock is held on the file. It does not wait, and disturbs nobody who takes one.
  static bool is_taken(const std::string& path);
  ProcessLock(ProcessLock&& other) noexcept;
  ProcessLock& operator=(ProcessLock&& other) noexcept;
  ~ProcessLock();

 private:
  explicit ProcessLock(int fd) : fd_(fd) {}

  int fd_ = -1;
};

}  // namespace signet
