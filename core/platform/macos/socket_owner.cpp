#include "core/platform/net/socket_owner.hpp"

namespace signet {

bool tells_socket_owners() {
  return false;
}

bool is_own_peer(const TcpEnd& /*peer*/, const TcpEnd& /*own*/) {
  return false;
}

}  // namespace signet
