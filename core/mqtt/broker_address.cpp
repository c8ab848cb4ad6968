#include "core/mqtt/broker_address.hpp"

#include <utility>

#include "core/base/endpoint.hpp"
#include "core/base/from_text.hpp"

namespace signet {

namespace broker_address_detail {

/// Decodes "%40" to "@". None if an escape is invalid.
std::optional<std::string> without_escapes(std::string_view text) {
  std::string plain;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (text[at] != '%') {
      plain += text[at];
      continue;
    }
    const std::string_view digits = text.substr(at + 1, 2);
    const unsigned code = from_text<unsigned>(digits, 16).value_or(0);
    if (digits.size() != 2 || code == 0) return std::nullopt;
    plain += static_cast<char>(code);
    at += 2;
  }
  return plain;
}

/// Reads "USER:PASSWORD" or "USER".
bool read_user(std::string_view text, BrokerAddress& into) {
  const auto colon = text.find(':');
  auto user = without_escapes(text.substr(0, colon));
  auto password = colon == std::string_view::npos ? std::optional<std::string>("")
                                                  : without_escapes(text.substr(colon + 1));
  if (!user || !password || user->empty()) return false;
  into.user = std::move(*user);
  into.password = std::move(*password);
  return true;
}

}  // namespace broker_address_detail

std::string BrokerAddress::text() const {
  const bool v6 = host.contains(':');
  return (encrypted ? "mqtts://" : "mqtt://") + (v6 ? "[" + host + "]" : host) + ":" +
         std::to_string(port);
}

std::optional<BrokerAddress> parse_broker_address(std::string_view text) {
  constexpr std::string_view kPlain = "mqtt://", kEncrypted = "mqtts://";
  BrokerAddress address;
  address.encrypted = text.starts_with(kEncrypted);
  if (!address.encrypted && !text.starts_with(kPlain)) return std::nullopt;
  text.remove_prefix(address.encrypted ? kEncrypted.size() : kPlain.size());
  if (text.ends_with('/')) text.remove_suffix(1);
  const auto at = text.rfind('@');
  if (at != std::string_view::npos) {
    if (!broker_address_detail::read_user(text.substr(0, at), address)) return std::nullopt;
    text.remove_prefix(at + 1);
  }
  const auto colon = text.rfind(':'), bracket = text.rfind(']');
  const bool has_port =
      colon != std::string_view::npos && (bracket == std::string_view::npos || colon > bracket);
  const std::string usual = address.encrypted ? ":8883" : ":1883";
  const auto place = parse_endpoint("tcp://" + std::string(text) + (has_port ? "" : usual));
  if (!place || place->port == 0 || place->host == "*") return std::nullopt;
  const bool in_brackets = place->host.starts_with('[');
  address.host = in_brackets ? place->host.substr(1, place->host.size() - 2) : place->host;
  address.port = place->port;
  return address;
}

}  // namespace signet
