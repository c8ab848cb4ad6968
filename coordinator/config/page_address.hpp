#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace signet {

/// The parts of "http://HOST:PORT".
struct PageAddress {
  std::string host;  ///< a name, an IPv4 address, an IPv6 address in brackets, or *
  std::uint16_t port = 0;

  /// True if other machines cannot reach it.
  bool is_loopback() const;
  /// The numeric address for the server; "" for all addresses of the machine.
  std::string listens_at() const;
  std::string text() const { return "http://" + host + ":" + std::to_string(port); }
};

/// Nothing if `text` is invalid. A final slash is ignored; the default port is 7380.
std::optional<PageAddress> parse_page_address(std::string_view text);

}  // namespace signet
