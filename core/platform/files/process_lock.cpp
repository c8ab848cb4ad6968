// A file that is open only for reading cannot be locked exclusively. Each process therefore takes a
// shared lock on the byte whose offset is its id, and then looks for the lock of another one.
#include "core/platform/files/process_lock.hpp"

#include <cerrno>
#include <chrono>
#include <thread>
#include <utility>

#include <fcntl.h>
#include <unistd.h>

#include "core/platform/system_error.hpp"

namespace signet {
namespace process_lock_detail {

// Classic locks end as soon as the process closes any descriptor of the file.
#ifdef F_OFD_SETLK
constexpr int kSetLock = F_OFD_SETLK, kGetLock = F_OFD_GETLK;
#else
constexpr int kSetLock = F_SETLK, kGetLock = F_GETLK;
#endif

/// A `length` of 0 has no end.
struct flock lock_range(short type, off_t start, off_t length) {
  struct flock range = {};
  range.l_type = type;
  range.l_whence = SEEK_SET;
  range.l_start = start;
  range.l_len = length;
  return range;
}

}  // namespace process_lock_detail

Result<ProcessLock> ProcessLock::take(const std::string& path) {
  using namespace process_lock_detail;
  constexpr int kTries = 20;
  const pid_t id = ::getpid();
  off_t holder = 0;
  // A killed process needs a moment to end, and two that start together may both step back.
  for (int tries = 0; tries < kTries; ++tries) {
    if (tries > 0) std::this_thread::sleep_for(std::chrono::milliseconds(50 + id % 16));
    ProcessLock lock(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
    if (lock.fd_ < 0) return system_error(errno, path, "cannot be opened");
    struct flock own = lock_range(F_RDLCK, id, 1), other = lock_range(F_WRLCK, 1, 0);
    if (::fcntl(lock.fd_, kSetLock, &own) != 0 || ::fcntl(lock.fd_, kGetLock, &other) != 0)
      return system_error(errno, path, "cannot be locked");
    if (other.l_type == F_UNLCK) return lock;
    holder = other.l_start;
  }
  return Error{ErrorKind::Mismatch, path + " is in use by process " + std::to_string(holder)};
}

bool ProcessLock::is_taken(const std::string& path) {
  using namespace process_lock_detail;
  const ProcessLock file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
  struct flock any = lock_range(F_WRLCK, 1, 0);
  return file.fd_ >= 0 && ::fcntl(file.fd_, kGetLock, &any) == 0 && any.l_type != F_UNLCK;
}

ProcessLock::ProcessLock(ProcessLock&& other) noexcept : fd_(std::exchange(other.fd_, -1)) {}

ProcessLock& ProcessLock::operator=(ProcessLock&& other) noexcept {
  std::swap(fd_, other.fd_);
  return *this;
}

ProcessLock::~ProcessLock() {
  if (fd_ >= 0) ::close(fd_);
}

}  // namespace signet
