#include "core/platform/net/reach.hpp"

#include <array>
#include <cerrno>
#include <chrono>
#include <memory>
#include <system_error>

#include <arpa/inet.h>
#include <fcntl.h>
#include <netdb.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include "core/base/error.hpp"
#include "core/platform/system_calls.hpp"

namespace signet {
namespace {

using Addresses = std::unique_ptr<addrinfo, decltype(&::freeaddrinfo)>;

/// A host in the form for getaddrinfo().
std::string without_brackets(const std::string& host) {
  return host.starts_with('[') ? host.substr(1, host.size() - 2) : host;
}

std::string digits_of(const addrinfo& address) {
  std::array<char, NI_MAXHOST> text{};
  ::getnameinfo(address.ai_addr, address.ai_addrlen, text.data(), text.size(), nullptr, 0,
                NI_NUMERICHOST);
  const std::string digits = text.data();
  return digits.contains(':') ? "[" + digits + "]" : digits;
}

/// 0 or the errno of connecting.
int connect_once(const addrinfo& to, Duration timeout) {
  const int fd = open_stream_socket(to.ai_family);
  if (fd < 0) return errno;
  int failed = ::connect(fd, to.ai_addr, to.ai_addrlen) == 0 ? 0 : errno;
  if (failed == EINPROGRESS) {
    const auto wait = std::chrono::ceil<std::chrono::milliseconds>(timeout);
    pollfd item{fd, POLLOUT, 0};
    socklen_t size = sizeof failed;
    if (::poll(&item, 1, static_cast<int>(wait.count())) <= 0) {
      failed = ETIMEDOUT;
    } else {
      ::getsockopt(fd, SOL_SOCKET, SO_ERROR, &failed, &size);
    }
  }
  ::close(fd);
  return failed;
}

}  // namespace

Error unknown_name(const std::string& host, int why) {
  const bool mdns = host.ends_with(".local");
  return make_error(
      ErrorKind::Missing, "the name " + host + " is not known (" + ::gai_strerror(why) + ")",
      mdns ? "use the IP address instead, or run avahi-daemon on both machines and install "
             "nss-mdns here (on Debian and Ubuntu: sudo apt install libnss-mdns)"
           : "check the network and the spelling of the host name");
}

bool is_host_name(const std::string& host) {
  in_addr ignored = {};
  return !host.starts_with('[') && host != "*" && ::inet_pton(AF_INET, host.c_str(), &ignored) != 1;
}

Result<Endpoint> reach(const Endpoint& to, Duration timeout) {
  const std::string host = without_brackets(to.host);
  addrinfo hints = {};
  hints.ai_socktype = SOCK_STREAM;
  addrinfo* found = nullptr;
  const int why = ::getaddrinfo(host.c_str(), std::to_string(to.port).c_str(), &hints, &found);
  if (why != 0) return unknown_name(host, why);
  const Addresses addresses(found, &::freeaddrinfo);
  int failed = 0;
  for (const addrinfo* address = found; address != nullptr; address = address->ai_next) {
    const int now = connect_once(*address, timeout);
    if (now == 0) return Endpoint{digits_of(*address), to.port};
    if (failed == 0) failed = now;
  }
  return make_error(ErrorKind::Unavailable,
                    "no answer (" + std::generic_category().message(failed) + ")",
                    "check that the coordinator is running, that the port is correct, and that no "
                    "firewall blocks it");
}

}  // namespace signet
