#pragma once

// Internal to core/platform.

#include "core/base/endpoint.hpp"
#include "core/platform/zmq/zmq_socket.hpp"

namespace signet::zeromq {

/// Binds a socket of `context`, limits its segments to kSegmentMax, and stores the actual port in
/// `address`. Fails like CoordinatorTransport::open().
Status bind_to(zmq::context_t& context, zmq::socket_t& socket, Endpoint& address);

}  // namespace signet::zeromq
