#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace signet {

/// Parts of "mqtt://USER:PASSWORD@HOST:PORT".
struct BrokerAddress {
  std::string host;  ///< name or address; IPv6 without brackets
  std::uint16_t port = 0;
  bool encrypted = false;      ///< mqtts: TLS
  std::string user, password;  ///< "": none

  /// The address for messages, without the password.
  std::string text() const;
  bool operator==(const BrokerAddress&) const = default;
};

/// None if `text` is not the address of a broker. User and port are optional. Special characters in
/// user and password are written as %XX.
std::optional<BrokerAddress> parse_broker_address(std::string_view text);

}  // namespace signet
