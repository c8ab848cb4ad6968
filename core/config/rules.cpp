#include "core/config/rules.hpp"

#include <algorithm>

#include "core/base/endpoint.hpp"
#include "core/base/name.hpp"

namespace signet::config {

namespace rules_detail {

bool can_connect(std::string_view text) {
  const auto address = parse_endpoint(text);
  return address && address->host != "*" && address->port != 0;
}

bool can_listen(std::string_view text) {
  return static_cast<bool>(parse_endpoint(text));
}

}  // namespace rules_detail

std::vector<std::string_view> split_addresses(std::string_view text) {
  std::vector<std::string_view> parts;
  for (std::size_t at = 0; at <= text.size();) {
    const std::size_t comma = std::min(text.find(',', at), text.size());
    std::string_view part = text.substr(at, comma - at);
    while (part.starts_with(' ')) part.remove_prefix(1);
    while (part.ends_with(' ')) part.remove_suffix(1);
    parts.push_back(part);
    at = comma + 1;
  }
  return parts;
}

bool is_loopback(std::string_view address) {
  const auto parsed = parse_endpoint(address);
  if (!parsed) return false;
  const std::string& host = parsed->host;
  // A name such as "127.evil.example" is not an address.
  const bool number = host.find_first_not_of("0123456789.") == std::string::npos;
  return host == "localhost" || host == "[::1]" || (number && host.starts_with("127."));
}

std::vector<std::pair<std::string, EncryptionMode>> encryption_words() {
  return {{"auto", EncryptionMode::Auto}, {"on", EncryptionMode::On}, {"off", EncryptionMode::Off}};
}

TextRule name_rule() {
  return {"1 to 64 characters of A-Z a-z 0-9 . _ -", is_name};
}

TextRule optional_name_rule() {
  return {"\"\" or 1 to 64 characters of A-Z a-z 0-9 . _ -",
          [](std::string_view text) { return text.empty() || is_name(text); }};
}

TextRule connect_rule() {
  return {"tcp://HOST:PORT, such as tcp://192.168.1.10:7300", rules_detail::can_connect};
}

TextRule listen_rule() {
  return {"tcp://HOST:PORT, such as tcp://0.0.0.0:7300", rules_detail::can_listen};
}

TextRule path_rule() {
  // PATH_MAX of Linux is 4096, and suffixes such as ".tmp" are added.
  return {"a path of at most 4000 bytes",
          [](std::string_view text) { return text.size() <= 4000; }};
}

}  // namespace signet::config
