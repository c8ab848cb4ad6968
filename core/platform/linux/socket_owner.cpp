// Asks sock_diag(7), because the services cannot see /proc/net.
#include "core/platform/net/socket_owner.hpp"

#include <fstream>
#include <optional>

#include <arpa/inet.h>
#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <linux/sock_diag.h>
#include <sys/socket.h>
#include <unistd.h>

namespace signet {
namespace socket_owner_detail {

/// The kernel's entry of the socket at `own` that is connected to `other`, or else of one that
/// listens at `own`.
std::optional<inet_diag_msg> entry_of(const TcpEnd& own, const TcpEnd& other) {
  struct {
    nlmsghdr header;
    inet_diag_req_v2 body;
  } request{};
  request.header.nlmsg_len = sizeof request;
  request.header.nlmsg_type = SOCK_DIAG_BY_FAMILY;
  request.header.nlmsg_flags = NLM_F_REQUEST;
  const int family = own.address.contains(':') ? AF_INET6 : AF_INET;
  request.body.sdiag_family = static_cast<std::uint8_t>(family);
  request.body.sdiag_protocol = IPPROTO_TCP;
  inet_diag_sockid& id = request.body.id;
  id.idiag_sport = htons(own.port);
  id.idiag_dport = htons(other.port);
  id.idiag_cookie[0] = id.idiag_cookie[1] = INET_DIAG_NOCOOKIE;
  if (::inet_pton(family, own.address.c_str(), id.idiag_src) != 1 ||
      ::inet_pton(family, other.address.c_str(), id.idiag_dst) != 1)
    return std::nullopt;

  const int kernel = ::socket(AF_NETLINK, SOCK_DGRAM | SOCK_CLOEXEC, NETLINK_SOCK_DIAG);
  if (kernel < 0) return std::nullopt;
  struct {
    nlmsghdr header;
    inet_diag_msg body;
  } answer{};
  // The kernel answers during send(). The attributes after the entry are cut off.
  const bool is_whole =
      ::send(kernel, &request, sizeof request, 0) == ssize_t{sizeof request} &&
      ::recv(kernel, &answer, sizeof answer, MSG_DONTWAIT) == ssize_t{sizeof answer};
  ::close(kernel);
  if (!is_whole || answer.header.nlmsg_type != SOCK_DIAG_BY_FAMILY) return std::nullopt;
  return answer.body;
}

/// In a user namespace, all users of the machine that it does not map appear as "nobody".
bool looks_like_other_users() {
  constexpr uid_t kNobody = 65534;
  if (::geteuid() != kNobody) return false;
  std::uint64_t inside = 0, outside = 0, count = 0;
  std::ifstream map("/proc/self/uid_map");  // A kernel without namespaces has no such file.
  return map >> inside >> outside >> count && count < UINT32_MAX;
}

bool finds_own_listener() {
  const int listener = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  if (listener < 0) return false;
  sockaddr_in at{};
  at.sin_family = AF_INET;
  at.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  socklen_t size = sizeof at;
  auto* address = reinterpret_cast<sockaddr*>(&at);
  const bool found = ::bind(listener, address, size) == 0 && ::listen(listener, 1) == 0 &&
                     ::getsockname(listener, address, &size) == 0 &&
                     entry_of({"127.0.0.1", ntohs(at.sin_port)}, {"0.0.0.0", 0});
  ::close(listener);
  return found;
}

}  // namespace socket_owner_detail

bool tells_socket_owners() {
  using namespace socket_owner_detail;
  return !looks_like_other_users() && finds_own_listener();
}

bool is_own_peer(const TcpEnd& peer, const TcpEnd& own) {
  using namespace socket_owner_detail;
  const auto entry = entry_of(peer, own);
  // A closed socket has no inode, and may show user 0 while its request is still readable. If the
  // socket is gone, the entry may be that of another user's listener.
  if (!entry || entry->idiag_inode == 0 || entry->id.idiag_dport != htons(own.port)) return false;
  return entry->idiag_uid == ::geteuid() && !looks_like_other_users();
}

}  // namespace signet
