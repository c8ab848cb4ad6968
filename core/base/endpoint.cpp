#include "core/base/endpoint.hpp"

#include <algorithm>
#include <system_error>

#include "core/base/error.hpp"
#include "core/base/from_text.hpp"

namespace signet {

namespace {

Error malformed_endpoint(std::string_view text, const char* why) {
  return make_error(ErrorKind::Malformed, "address \"" + std::string(text) + "\": " + why,
                    "write it like tcp://192.168.1.10:7300 or tcp://[fe80::1%eth0]:7300");
}

bool is_letter_or_digit(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
}

/// The error in a host, or null.
const char* objection_to_host(std::string_view host) {
  if (host.empty() || host == "[]") return "it has no host";
  if (host == "*") return nullptr;
  const bool bracketed = host.front() == '[' && host.back() == ']';
  if (bracketed) host = host.substr(1, host.size() - 2);
  if (!bracketed && host.contains(':')) return "an IPv6 host needs brackets";
  const std::string_view marks = bracketed ? ".-_:%" : ".-_";
  if (!std::ranges::all_of(host,
                           [marks](char c) { return is_letter_or_digit(c) || marks.contains(c); }))
    return "its host contains an invalid character";
  if (!bracketed && !is_letter_or_digit(host.front()))
    return "its host begins with an invalid character";
  return nullptr;
}

}  // namespace

Result<Endpoint> parse_endpoint(std::string_view text) {
  constexpr std::string_view kScheme = "tcp://";
  if (!text.starts_with(kScheme)) return malformed_endpoint(text, "it does not begin with tcp://");
  const std::string_view rest = text.substr(kScheme.size());
  const std::size_t colon = rest.rfind(':');
  if (colon == std::string_view::npos || rest.ends_with(']'))
    return malformed_endpoint(text, "it has no port");
  const std::string_view host = rest.substr(0, colon), digits = rest.substr(colon + 1);
  if (const char* objection = objection_to_host(host)) return malformed_endpoint(text, objection);
  const auto port = from_text<std::uint16_t>(digits);
  if (!port) return malformed_endpoint(text, "its port is not a number from 0 to 65535");
  return Endpoint{std::string(host), *port};
}

}  // namespace signet
