#include "core/platform/system_calls.hpp"

#include <algorithm>
#include <chrono>
#include <climits>

#include <crt_externs.h>
#include <fcntl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/sysctl.h>
#include <unistd.h>

#include "core/platform/clock.hpp"

namespace signet {
namespace {

int with_socket_flags(int fd) {
  if (fd < 0) return fd;
  const int on = 1;
  ::fcntl(fd, F_SETFD, FD_CLOEXEC);
  ::fcntl(fd, F_SETFL, O_NONBLOCK);
  ::setsockopt(fd, SOL_SOCKET, SO_NOSIGPIPE, &on, sizeof on);
  return fd;
}

}  // namespace

// std::chrono::steady_clock runs on during sleep here, so that all deadlines would have passed
// after it.
Instant steady_now() {
  const std::chrono::nanoseconds awake(::clock_gettime_nsec_np(CLOCK_UPTIME_RAW));
  return Instant(std::chrono::duration_cast<Duration>(awake));
}

int open_stream_socket(int family) {
  return with_socket_flags(::socket(family, SOCK_STREAM, 0));
}

int accept_stream_socket(int listener) {
  return with_socket_flags(::accept(listener, nullptr, nullptr));
}

bool open_pipe(std::array<int, 2>& ends) {
  if (::pipe(ends.data()) != 0) return false;
  for (const int end : ends) ::fcntl(end, F_SETFD, FD_CLOEXEC);
  return true;
}

// fsync() leaves the data in the drive's cache here. A file system without F_FULLFSYNC is an error.
bool sync_to_disk(int fd) {
  return ::fcntl(fd, F_FULLFSYNC) != -1;
}

bool sync_data_to_disk(int fd) {
  return sync_to_disk(fd);
}

void advise_sequential(int fd) {
  ::fcntl(fd, F_RDAHEAD, 1);
}

std::timespec modification_time(const struct stat& about) {
  return about.st_mtimespec;
}

char** process_environment() {
  return *::_NSGetEnviron();
}

// The hard limit is usually infinite, but the kernel has a limit of its own.
std::uint64_t open_files_max() {
  rlimit limit = {};
  ::getrlimit(RLIMIT_NOFILE, &limit);
  int allowed = OPEN_MAX;
  std::size_t size = sizeof allowed;
  ::sysctlbyname("kern.maxfilesperproc", &allowed, &size, nullptr, 0);
  return std::min(limit.rlim_max, static_cast<rlim_t>(allowed));
}

}  // namespace signet
