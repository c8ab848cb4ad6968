#include "core/platform/net/socket_owner.hpp"

#include "tests/core/platform/transport_support.hpp"
#include "tests/support/catch.hpp"

namespace signet::test::socket_owner_test {

TcpEnd end_of(int descriptor) {
  sockaddr address = {};
  socklen_t size = sizeof address;
  REQUIRE(::getsockname(descriptor, &address, &size) == 0);
  sockaddr_in at = {};
  std::memcpy(&at, &address, sizeof at);
  return {"127.0.0.1", ntohs(at.sin_port)};
}

// tests/lifecycle/other_users_test.py has the sockets of other users.
TEST_CASE("only an open and connected socket has an owner", "[core][platform]") {
  const SilentPort listener, other_listener;
  const TcpEnd server{"127.0.0.1", parse_endpoint(listener.endpoint())->port};
  const int descriptor = ::socket(AF_INET, SOCK_STREAM, 0);
  const sockaddr address = loopback(server.port);
  REQUIRE(::connect(descriptor, &address, sizeof address) == 0);
  const TcpEnd client = end_of(descriptor);
  CHECK(is_own_peer(client, server) == tells_socket_owners());
  ::shutdown(descriptor, SHUT_WR);
  CHECK(is_own_peer(client, server) == tells_socket_owners());
  ::close(descriptor);
  CHECK_FALSE(is_own_peer(client, server));
  CHECK_FALSE(is_own_peer({"127.0.0.1", parse_endpoint(other_listener.endpoint())->port}, server));
  CHECK_FALSE(is_own_peer({}, server));
}

}  // namespace signet::test::socket_owner_test
