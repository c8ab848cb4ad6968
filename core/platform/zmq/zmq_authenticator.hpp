#pragma once

// Internal to core/platform.

#include <string>

#include "core/platform/zmq/zmq_socket.hpp"

namespace signet::zeromq {

/// Answers libzmq's requests whether the owner of a key may connect (ZAP, rfc.zeromq.org/spec/27).
/// Accepted keys become the User-Id of their connection.
class Authenticator {
 public:
  /// Must be called before binding the first socket that uses it. The gates are only
  /// called by answer(); `may_enrol` and `on_refusal` may be empty.
  void open(zmq::context_t& context, Gate gate, Gate may_enrol, RefusalWatch on_refusal);
  /// Answers all requests since the last call.
  void answer();
  WatchedSocket& socket() { return socket_; }

 private:
  bool accepts(const std::string& key) const;

  WatchedSocket socket_;
  Gate gate_, may_enrol_;
  RefusalWatch on_refusal_;
};

/// Requires CURVE for a server socket, with a ZAP request for each connection.
void serve_encrypted(zmq::socket_t& socket, const KeyPair& keys);

/// Requires CURVE for a client socket. The server must have `server_key`.
void connect_encrypted(zmq::socket_t& socket, const KeyPair& own, const std::string& server_key);

}  // namespace signet::zeromq
