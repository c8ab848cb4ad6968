#pragma once

#include <string>
#include <vector>

namespace signet {

/// Hosts at which other machines can reach this one: up to 6 addresses of its connected interfaces
/// (IPv4, then IPv6 in brackets), and the names_of_host() of its name, so 8 at most. Without
/// loopback and link-local addresses, and without bridges to containers.
std::vector<std::string> own_hosts();

/// The name under which mDNS announces a machine with this host name, if it is another one, and
/// then the host name: "desk.local" and "desk.example.org".
std::vector<std::string> names_of_host(const std::string& host);

/// True if an interface is a bridge that only connects containers and virtual machines of this
/// machine, such as docker0: none of its ports is a physical device or based on one. `folder` is
/// /sys/class/net/NAME.
bool is_inner_bridge(const std::string& folder);

}  // namespace signet
