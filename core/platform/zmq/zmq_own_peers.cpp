#include "core/platform/zmq/zmq_own_peers.hpp"

#include <array>
#include <cstddef>

#include <netdb.h>
#include <sys/socket.h>
#include <sys/stat.h>

#include "core/base/from_text.hpp"
#include "core/platform/net/socket_owner.hpp"

namespace signet::zeromq {
namespace own_peers_detail {

/// 0 unless the descriptor is an open socket.
ino_t inode_of(int descriptor) {
  struct stat about = {};
  return ::fstat(descriptor, &about) == 0 && S_ISSOCK(about.st_mode) ? about.st_ino : 0;
}

/// `get` is getsockname() or getpeername(). Empty if the descriptor is no TCP connection.
TcpEnd end_of(int descriptor, int (*get)(int, sockaddr*, socklen_t*)) {
  sockaddr_storage storage = {};
  auto* address = reinterpret_cast<sockaddr*>(&storage);
  socklen_t size = sizeof storage;
  std::array<char, 64> host{}, port{};
  if (get(descriptor, address, &size) != 0 ||
      ::getnameinfo(address, size, host.data(), host.size(), port.data(), port.size(),
                    NI_NUMERICHOST | NI_NUMERICSERV) != 0)
    return {};
  return {host.data(), from_text<std::uint16_t>(port.data()).value_or(0)};
}

}  // namespace own_peers_detail

bool has_own_peer(int descriptor) {
  using own_peers_detail::end_of;
  return is_own_peer(end_of(descriptor, ::getpeername), end_of(descriptor, ::getsockname));
}

bool OwnPeers::admits(int descriptor, const std::string& routing_id) {
  using namespace own_peers_detail;
  if (descriptor < 0 || routing_id.empty()) return false;
  const auto at = static_cast<std::size_t>(descriptor);
  if (at >= by_descriptor_.size()) by_descriptor_.resize(at + 1);
  Connection& known = by_descriptor_[at];
  const bool is_known = routing_id == known.routing_id || routing_id == known.former_id;
  const ino_t inode = inode_of(descriptor);
  if (inode == 0 || (is_known && inode == known.inode)) return is_known;
  if (inode == known.inode) {
    // One of two ids is that of a closed connection, perhaps a stranger's. The owner connects
    // again.
    ::shutdown(descriptor, SHUT_RDWR);
    descriptors_.erase(known.routing_id);
    known = {inode, "", ""};
    return false;
  }
  if (!has_own_peer(descriptor) || inode_of(descriptor) != inode) return false;
  // libzmq gives each connection a new id, so this is usually a last message of the closed one.
  if (is_known && routing_id.starts_with('\0')) return true;
  if (const auto old = descriptors_.find(known.routing_id);
      old != descriptors_.end() && old->second == descriptor)
    descriptors_.erase(old);
  known = {inode, routing_id, known.routing_id};
  descriptors_[routing_id] = descriptor;
  return true;
}

bool OwnPeers::is_open(const std::string& routing_id) const {
  const auto found = descriptors_.find(routing_id);
  return found != descriptors_.end() &&
         own_peers_detail::inode_of(found->second) ==
             by_descriptor_[static_cast<std::size_t>(found->second)].inode;
}

}  // namespace signet::zeromq
