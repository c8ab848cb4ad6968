#include "core/platform/net/socket_owner.hpp"

namespace signet {

bool tells_socket_owners() {
  return false;
}

bool is_own_client(const TcpEnd& /*client*/, const TcpEnd& /*server*/) {
  return false;
}

}  // namespace signet
