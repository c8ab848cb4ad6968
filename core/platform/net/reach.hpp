#pragma once

#include <optional>
#include <string>

#include "core/base/endpoint.hpp"
#include "core/base/result.hpp"
#include "core/base/time.hpp"
#include "core/platform/net/transport.hpp"

namespace signet {

/// True if a host has to be looked up, because it is no address itself.
bool is_host_name(const std::string& host);

/// The error for a host that getaddrinfo() has not found, with the remedy. `why` is its result.
Error unknown_name(const std::string& host, int why);

/// Resolves a host and connects to one of its addresses, then closes the connection. Returns the
/// numeric address that accepted it. Fails with Missing if the name is unknown, or Unavailable if
/// no address accepts a connection within `timeout`, which does not include the resolution.
Result<Endpoint> reach(const Endpoint& to, Duration timeout);

/// Result of a handshake at an address.
enum class Handshake {
  Opened,          ///< successful; with keys, both sides accept each other's
  KeyDenied,       ///< the coordinator rejects this board's key
  NoCommonGround,  ///< the coordinator has another key, or only one side uses encryption
  NoAnswer,        ///< no answer in time: the other side is not a ZeroMQ socket
};

/// Connects like an agent, but sends no message. This has no effect on the coordinator, even if the
/// board's agent is connected. Fails with Malformed, or like sockets. A handshake that
/// succeeds sets `round_trip`, unless that is null.
Result<Handshake> try_handshake(const Endpoint& at,
                                const std::optional<AgentTransport::Encryption>& encryption,
                                Duration timeout, std::optional<RoundTrip>* round_trip = nullptr);

}  // namespace signet
