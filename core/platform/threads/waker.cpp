#include "core/platform/threads/waker.hpp"

#include <cerrno>
#include <cstdint>

#include <sys/eventfd.h>
#include <unistd.h>

#include "core/base/check.hpp"

namespace signet {

Waker::Waker() : fd_(::eventfd(0, EFD_NONBLOCK | EFD_CLOEXEC)) {
  SIGNET_CHECK(fd_ >= 0, "eventfd: no file descriptor left; raise the limit (ulimit -n)");
}

Waker::~Waker() {
  ::close(fd_);
}

void Waker::wake() {
  // Signal handlers must preserve errno. EAGAIN means that the counter is full, so that the
  // descriptor is readable anyway.
  const int saved = errno;
  const std::uint64_t one = 1;
  while (::write(fd_, &one, sizeof one) < 0 && errno == EINTR) continue;
  woken_.store(true);
  errno = saved;
}

void Waker::drain() {
  if (!woken_.exchange(false)) return;
  std::uint64_t count = 0;
  while (::read(fd_, &count, sizeof count) < 0 && errno == EINTR) continue;
}

}  // namespace signet
