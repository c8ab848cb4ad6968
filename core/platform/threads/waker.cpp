#include "core/platform/threads/waker.hpp"

#include <cerrno>
#include <iterator>

#include <fcntl.h>
#include <unistd.h>

#include "core/base/check.hpp"
#include "core/platform/system_calls.hpp"

namespace signet {

Waker::Waker() {
  const bool opened = open_pipe(ends_);
  SIGNET_CHECK(opened, "pipe: no file descriptor left; raise the limit (ulimit -n)");
  for (const int end : ends_) ::fcntl(end, F_SETFL, O_NONBLOCK);
}

Waker::~Waker() {
  for (const int end : ends_) ::close(end);
}

void Waker::wake() {
  // Signal handlers must preserve errno. EAGAIN means that the pipe is full, so that the
  // descriptor is readable anyway.
  const int saved = errno;
  const char one = 1;
  while (::write(ends_[1], &one, sizeof one) < 0 && errno == EINTR) continue;
  woken_.store(true);
  errno = saved;
}

void Waker::drain() {
  if (!woken_.exchange(false)) return;
  std::array<char, 256> bytes{};
  while (::read(ends_[0], bytes.data(), bytes.size()) == std::ssize(bytes)) continue;
}

}  // namespace signet
