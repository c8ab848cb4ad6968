#pragma once

#include <optional>
#include <string>

#include "core/base/endpoint.hpp"
#include "core/base/time.hpp"

namespace signet {

/// An address with a protocol family. libzmq only tries the first address of a name, and
/// coordinators often listen in one family only. Therefore a name is tried once for each family.
struct Route {
  Endpoint to;
  bool v6 = false;

  bool operator==(const Route&) const = default;
};

/// How quickly the coordinator answers.
struct RoundTrip {
  Duration time{};
  /// True if the kernel has measured it. Otherwise it is the time of an answer, which a busy
  /// machine makes longer.
  bool is_exact = false;

  bool operator==(const RoundTrip&) const = default;
};

/// The route over which the coordinator was heard last.
struct LastRoute {
  Route route;
  std::string peer;  ///< the IP address that it led to
  std::optional<RoundTrip> round_trip = {};

  bool operator==(const LastRoute&) const = default;
};

}  // namespace signet
