#include "core/platform/system_calls.hpp"

#include <chrono>

#include <fcntl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <unistd.h>

#include "core/platform/clock.hpp"

namespace signet {

Instant steady_now() {
  const auto since_boot = std::chrono::steady_clock::now().time_since_epoch();
  return Instant(std::chrono::duration_cast<Duration>(since_boot));
}

int open_stream_socket(int family) {
  return ::socket(family, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
}

int accept_stream_socket(int listener) {
  return ::accept4(listener, nullptr, nullptr, SOCK_CLOEXEC | SOCK_NONBLOCK);
}

bool open_pipe(std::array<int, 2>& ends) {
  return ::pipe2(ends.data(), O_CLOEXEC) == 0;
}

bool sync_to_disk(int fd) {
  return ::fsync(fd) == 0;
}

bool sync_data_to_disk(int fd) {
  return ::fdatasync(fd) == 0;
}

void advise_sequential(int fd) {
  ::posix_fadvise(fd, 0, 0, POSIX_FADV_SEQUENTIAL);
}

std::timespec modification_time(const struct stat& about) {
  return about.st_mtim;
}

char** process_environment() {
  return environ;
}

std::uint64_t open_files_max() {
  rlimit limit = {};
  ::getrlimit(RLIMIT_NOFILE, &limit);
  return limit.rlim_max;
}

}  // namespace signet
