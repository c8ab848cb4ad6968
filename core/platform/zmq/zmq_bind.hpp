#pragma once

// Internal to core/platform.

#include <string>

#include "core/base/endpoint.hpp"
#include "core/platform/zmq/zmq_socket.hpp"

namespace signet::zeromq {

/// Binds a socket and stores the actual port in `address`. Fails like CoordinatorTransport::open();
/// `option` names the setting for errors.
Status bind_to(zmq::socket_t& socket, Endpoint& address, const std::string& option);

/// Address of an additional socket: `given`, or, if that is empty, the host of `main` and its port
/// + `steps`. If the system selected the port of `main`, it selects this one, too. Fails with
/// Malformed.
Result<Endpoint> address_beside(const std::string& given, const Endpoint& main, std::uint16_t steps,
                                bool chosen_by_system);

}  // namespace signet::zeromq
