#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace signet {

/// An IPv6 address, or an IPv4 address in its mapped form.
using IpAddress = std::array<std::uint8_t, 16>;

/// None for a name. An IPv6 address may have brackets and a zone.
std::optional<IpAddress> parse_ip_address(std::string host);

/// An address of this machine.
struct OwnNetwork {
  IpAddress address{};
  /// The leading bits that its neighbours share; all 128 for a tunnel or a modem, which have none.
  unsigned prefix = 0;

  bool operator==(const OwnNetwork&) const = default;
};
using OwnNetworks = std::vector<OwnNetwork>;

/// Those of the interfaces that are connected, without IPv6's link-local addresses.
OwnNetworks own_networks();

/// True if the host is an address of this machine.
bool is_own_address(const std::string& host, const OwnNetworks& networks);

/// True if the host is an address of this machine, or is reached without a gateway.
bool is_neighbour(const std::string& host, const OwnNetworks& networks);

}  // namespace signet
