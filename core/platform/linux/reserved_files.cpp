// Replaces accept4(2), so that boards cannot take the descriptors that OpenFiles reserves. libzmq
// has no limit of connections: it accepts them until no descriptor is left. The coordinator then
// cannot open its files, and libzmq 4.3.4 aborts when an operator connects to the control socket.

#include <atomic>
#include <cerrno>
#include <utility>

#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "core/platform/clock.hpp"
#include "core/platform/log.hpp"
#include "core/platform/process/open_files.hpp"

namespace signet {
namespace {

constexpr Duration kRefusalLoggedEvery = std::chrono::minutes(1);

bool is_unix_socket(int descriptor) {
  int family = 0;
  socklen_t size = sizeof family;
  return ::getsockopt(descriptor, SOL_SOCKET, SO_DOMAIN, &family, &size) == 0 && family == AF_UNIX;
}

void log_refused_connection(std::uint64_t limit) {
  static std::atomic<Instant> next{Instant::min()};
  if (steady_now() < next.load()) return;
  next = steady_now() + kRefusalLoggedEvery;
  log_warning("the limit of {} open files is reached, so further boards cannot connect; {}", limit,
              OpenFiles::remedy(limit));
}

int accept_unless_reserved(int listener, sockaddr* address, socklen_t* size, int flags) {
  const auto accepted = static_cast<int>(::syscall(SYS_accept4, listener, address, size, flags));
  if (accepted < 0) {
    if (errno == EMFILE) errno = ENFILE;  // libzmq tries again after this one
    return -1;
  }
  const OpenFiles files = OpenFiles::of_process();
  if (std::cmp_less(accepted, files.first_reserved()) || is_unix_socket(accepted)) return accepted;
  ::close(accepted);
  log_refused_connection(files.limit);
  errno = ECONNABORTED;
  return -1;
}

}  // namespace
}  // namespace signet

// NOLINTNEXTLINE(readability-inconsistent-declaration-parameter-name): glibc's names are reserved.
extern "C" [[gnu::used, gnu::visibility("default")]] int accept4(int listener, sockaddr* address,
                                                                 socklen_t* size, int flags) {
  return signet::accept_unless_reserved(listener, address, size, flags);
}
