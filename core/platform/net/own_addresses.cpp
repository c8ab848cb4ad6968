#include "core/platform/net/own_addresses.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstring>
#include <memory>

#include <arpa/inet.h>
#include <ifaddrs.h>
#include <net/if.h>
#include <netinet/in.h>
#include <sys/socket.h>

#include "core/platform/files/files.hpp"

namespace signet {
namespace {

constexpr std::size_t kAddressesMax = 6;  // with two names, as many as a join token holds
constexpr std::size_t kLabelMax = 63;     // characters between the dots of a name in DNS

/// "" if the address is not of `family`, or other machines cannot use it.
std::string host_of(const sockaddr* address, int family) {
  std::array<char, INET6_ADDRSTRLEN> text{};
  if (address == nullptr || address->sa_family != family) return "";
  if (family == AF_INET) {
    sockaddr_in v4 = {};
    std::memcpy(&v4, address, sizeof v4);
    ::inet_ntop(AF_INET, &v4.sin_addr, text.data(), text.size());
    return text.data();
  }
  sockaddr_in6 v6 = {};
  std::memcpy(&v6, address, sizeof v6);
  if (IN6_IS_ADDR_LINKLOCAL(&v6.sin6_addr)) return "";
  ::inet_ntop(AF_INET6, &v6.sin6_addr, text.data(), text.size());
  return std::string("[") + text.data() + "]";
}

/// True for the folder of an interface that is a device, or lies on top of another one.
bool leads_outside(const std::string& folder) {
  const auto names = names_in(folder, "");
  return names && std::ranges::any_of(*names, [](const std::string& name) {
           return name == "device" || name.starts_with("lower_");
         });
}

}  // namespace

bool is_inner_bridge(const std::string& folder) {
  if (!exists(folder + "/bridge")) return false;
  const auto ports = names_in(folder + "/brif", "");
  if (!ports) return true;
  return std::ranges::none_of(*ports, [&](const std::string& port) {
    return leads_outside(folder_of(folder) + "/" + port);
  });
}

std::vector<std::string> names_of_host(const std::string& host) {
  // Avahi announces the first label, unless that is "localhost".
  const std::string label = host.substr(0, host.find('.')), local = label + ".local";
  if (label.empty() || label.size() > kLabelMax || label == "localhost" || local == host)
    return {host};
  return {local, host};
}

std::vector<std::string> own_hosts() {
  std::vector<std::string> hosts;
  ifaddrs* all = nullptr;
  if (::getifaddrs(&all) == 0) {
    const std::unique_ptr<ifaddrs, void (*)(ifaddrs*)> owned(all, ::freeifaddrs);
    for (const int family : {AF_INET, AF_INET6})
      for (const ifaddrs* one = all; one != nullptr; one = one->ifa_next) {
        constexpr unsigned kConnected = IFF_UP | IFF_RUNNING;
        if ((one->ifa_flags & IFF_LOOPBACK) != 0 || (one->ifa_flags & kConnected) != kConnected)
          continue;
        if (is_inner_bridge(std::string("/sys/class/net/") + one->ifa_name)) continue;
        const std::string host = host_of(one->ifa_addr, family);
        if (!host.empty() && hosts.size() < kAddressesMax) hosts.push_back(host);
      }
  }
  for (const std::string& name : names_of_host(host_name())) hosts.push_back(name);
  return hosts;
}

}  // namespace signet
