#include "coordinator/config/page_address.hpp"

#include "core/base/endpoint.hpp"
#include "core/config/rules.hpp"

namespace signet {

bool PageAddress::is_loopback() const {
  return config::is_loopback("tcp://" + host + ":1");
}

std::string PageAddress::listens_at() const {
  if (host == "*" || host == "0.0.0.0") return "0.0.0.0";
  return host == "localhost" ? "127.0.0.1" : host;
}

std::optional<PageAddress> parse_page_address(std::string_view text) {
  constexpr std::string_view kScheme = "http://", kDefaultPort = ":7380";
  if (!text.starts_with(kScheme)) return std::nullopt;
  std::string rest(text.substr(kScheme.size()));
  if (rest.ends_with('/')) rest.pop_back();
  const auto colon = rest.rfind(':'), bracket = rest.rfind(']');
  const bool has_port =
      colon != std::string::npos && (bracket == std::string::npos || colon > bracket);
  if (!has_port) rest += kDefaultPort;
  const auto address = parse_endpoint("tcp://" + rest);
  if (!address) return std::nullopt;
  return PageAddress{address->host, address->port};
}

}  // namespace signet
