#pragma once

#include <cstdint>
#include <cstring>
#include <list>

#include <arpa/inet.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#include "core/base/check.hpp"

namespace signet::test {

/// An address of this machine as the socket calls want it.
inline sockaddr loopback(unsigned port) {
  sockaddr_in at = {};
  at.sin_family = AF_INET;
  at.sin_port = htons(static_cast<std::uint16_t>(port));
  at.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  sockaddr address = {};
  static_assert(sizeof at == sizeof address);
  std::memcpy(&address, &at, sizeof at);
  return address;
}

/// A socket that listens at a port of this machine; not open when the port is taken.
class PortHolder {
 public:
  explicit PortHolder(unsigned port) : fd_(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)) {
    const sockaddr address = loopback(port);
    const int again = 1;  // as libzmq does: connections of before do not count
    ::setsockopt(fd_, SOL_SOCKET, SO_REUSEADDR, &again, sizeof again);
    open_ = ::bind(fd_, &address, sizeof address) == 0 && ::listen(fd_, 1) == 0;
  }
  ~PortHolder() { ::close(fd_); }
  PortHolder(const PortHolder&) = delete;
  PortHolder& operator=(const PortHolder&) = delete;

  bool open() const { return open_; }

 private:
  int fd_;
  bool open_ = false;
};

/// The first of three consecutive free ports, which no other test gets while this process runs
/// (see CONTRIBUTING.md).
inline unsigned free_ports() {
  static std::list<PortHolder> reservations;
  static unsigned next = 0;
  for (int tries = 0; tries < 1000; ++tries) {
    const unsigned port = 20'000 + (static_cast<unsigned>(::getpid()) * 16 + 4 * next++) % 12'000;
    if (reservations.emplace_back(port + 3).open() && PortHolder(port).open() &&
        PortHolder(port + 1).open() && PortHolder(port + 2).open())
      return port;
    reservations.pop_back();
  }
  SIGNET_CHECK(false, "no free ports between 20000 and 32000");
}

}  // namespace signet::test
