#include "core/platform/zmq/zmq_connections.hpp"

#include <algorithm>
#include <cstddef>
#include <cstring>

namespace signet::zeromq {

/// The address of the peer; all zero if the descriptor is invalid.
sockaddr_storage peer_of(int descriptor) {
  sockaddr_storage peer = {};
  socklen_t size = sizeof peer;
  if (::getpeername(descriptor, reinterpret_cast<sockaddr*>(&peer), &size) != 0) peer = {};
  return peer;
}

bool same(const sockaddr_storage& one, const sockaddr_storage& other) {
  return std::memcmp(&one, &other, sizeof one) == 0;
}

void Connections::note(int descriptor, const std::string& key, const std::string& routing_id) {
  if (descriptor < 0) return;
  const auto at = static_cast<std::size_t>(descriptor);
  if (at >= by_descriptor_.size()) by_descriptor_.resize(at + 1);
  auto& all = by_descriptor_[at];
  const auto is_this = [&](const Connection& known) {
    return known.key == key && known.routing_id == routing_id;
  };
  if (!routing_id.empty() && std::ranges::any_of(all, is_this)) return;
  const sockaddr_storage peer = peer_of(descriptor);
  std::erase_if(all,
                [&](const Connection& known) { return is_this(known) || !same(known.peer, peer); });
  if (peer.ss_family != AF_UNSPEC) all.push_back({key, routing_id, peer});
}

std::set<std::string> Connections::open_peers() const {
  std::set<std::string> open;
  for (std::size_t at = 0; at < by_descriptor_.size(); ++at)
    for (const Connection& known : by_descriptor_[at])
      if (!known.routing_id.empty() && same(known.peer, peer_of(static_cast<int>(at))))
        open.insert(known.routing_id);
  return open;
}

void Connections::cut_off(const std::string& key) {
  close(&Connection::key, key);
}

void Connections::hang_up(const std::string& routing_id) {
  close(&Connection::routing_id, routing_id);
}

void Connections::close(std::string Connection::* field, const std::string& value) {
  for (std::size_t at = 0; at < by_descriptor_.size(); ++at) {
    auto& all = by_descriptor_[at];
    const auto is_its = [&](const Connection& known) { return known.*field == value; };
    if (std::ranges::none_of(all, is_its)) continue;
    const int descriptor = static_cast<int>(at);
    const sockaddr_storage peer = peer_of(descriptor);
    const bool stands = std::ranges::any_of(
        all, [&](const Connection& known) { return is_its(known) && same(known.peer, peer); });
    if (stands) ::shutdown(descriptor, SHUT_RDWR);
    std::erase_if(all, is_its);
  }
}

}  // namespace signet::zeromq
