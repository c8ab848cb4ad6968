#pragma once

#include <string>

#include "core/base/endpoint.hpp"

namespace signet {

/// An address with a protocol family. libzmq only tries the first address of a name, and
/// coordinators often listen in one family only. Therefore a name is tried once for each family.
struct Route {
  Endpoint to;
  bool v6 = false;

  bool operator==(const Route&) const = default;
};

/// The route over which the coordinator was heard last.
struct LastRoute {
  Route route;
  std::string peer;  ///< the IP address that it led to

  bool operator==(const LastRoute&) const = default;
};

}  // namespace signet
