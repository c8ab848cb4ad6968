#include "core/platform/net/own_networks.hpp"

#include <algorithm>
#include <bit>
#include <cstddef>
#include <cstring>
#include <memory>

#include <arpa/inet.h>
#include <ifaddrs.h>
#include <net/if.h>
#include <netinet/in.h>
#include <sys/socket.h>

namespace signet {
namespace own_networks_detail {

constexpr unsigned kAllBits = 128;
constexpr OwnNetwork kLinkLocal{{0xfe, 0x80}, 10};

bool contains(const OwnNetwork& network, const IpAddress& address) {
  for (unsigned bit = 0; bit < network.prefix; ++bit)
    if (((network.address.at(bit / 8) ^ address.at(bit / 8)) & (0x80U >> (bit % 8))) != 0)
      return false;
  return true;
}

/// The first twelve bytes of an IPv4 address are those of `mapped`.
IpAddress bytes_of(const sockaddr& address, int family, IpAddress mapped) {
  const auto* bytes = reinterpret_cast<const char*>(&address);
  if (family == AF_INET) {
    std::memcpy(&mapped.at(12), bytes + offsetof(sockaddr_in, sin_addr), sizeof(in_addr));
  } else {
    std::memcpy(mapped.data(), bytes + offsetof(sockaddr_in6, sin6_addr), sizeof(in6_addr));
  }
  return mapped;
}

OwnNetwork network_of(const ifaddrs& interface) {
  const int family = interface.ifa_addr->sa_family;
  OwnNetwork network{bytes_of(*interface.ifa_addr, family, *parse_ip_address("0.0.0.0")), kAllBits};
  if (interface.ifa_netmask == nullptr ||
      (interface.ifa_flags & (IFF_POINTOPOINT | IFF_NOARP)) != 0)
    return network;
  IpAddress ones{};
  ones.fill(0xff);
  for (const std::uint8_t byte : bytes_of(*interface.ifa_netmask, family, ones))
    network.prefix -= 8 - static_cast<unsigned>(std::popcount(byte));
  return network;
}

}  // namespace own_networks_detail

std::optional<IpAddress> parse_ip_address(std::string host) {
  std::erase_if(host, [](char c) { return c == '[' || c == ']'; });
  host = host.substr(0, host.find('%'));
  if (!host.contains(':')) host.insert(0, "::ffff:");
  // Otherwise a name such as "cafe" would be the last group of an address.
  if (host.starts_with("::ffff:") && host.find_first_of(".:", 7) == std::string::npos)
    return std::nullopt;
  IpAddress address{};
  if (::inet_pton(AF_INET6, host.c_str(), address.data()) != 1) return std::nullopt;
  return address;
}

OwnNetworks own_networks() {
  using namespace own_networks_detail;
  OwnNetworks networks;
  ifaddrs* all = nullptr;
  if (::getifaddrs(&all) != 0) return networks;
  const std::unique_ptr<ifaddrs, void (*)(ifaddrs*)> owned(all, ::freeifaddrs);
  for (const ifaddrs* one = all; one != nullptr; one = one->ifa_next) {
    constexpr unsigned kConnected = IFF_UP | IFF_RUNNING;
    if (one->ifa_addr == nullptr || (one->ifa_flags & kConnected) != kConnected ||
        (one->ifa_addr->sa_family != AF_INET && one->ifa_addr->sa_family != AF_INET6))
      continue;
    if (const OwnNetwork network = network_of(*one); !contains(kLinkLocal, network.address))
      networks.push_back(network);
  }
  return networks;
}

bool is_own_address(const std::string& host, const OwnNetworks& networks) {
  const auto address = parse_ip_address(host);
  return address && (host.starts_with("127.") ||
                     std::ranges::count(networks, *address, &OwnNetwork::address) > 0);
}

bool is_neighbour(const std::string& host, const OwnNetworks& networks) {
  using namespace own_networks_detail;
  const auto address = parse_ip_address(host);
  if (!address) return false;
  return contains(kLinkLocal, *address) ||
         std::ranges::any_of(networks,
                             [&](const OwnNetwork& one) { return contains(one, *address); });
}

}  // namespace signet
