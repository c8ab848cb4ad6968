#include "coordinator/config/announcement.hpp"

#include "core/base/check.hpp"
#include "core/base/endpoint.hpp"
#include "core/config/rules.hpp"

namespace signet {

namespace announcement_detail {

/// Keys are Z85, which includes characters with a meaning in XML.
std::string escaped(const std::string& text) {
  std::string out;
  for (const char c : text) {
    switch (c) {
      case '&': out += "&amp;"; break;
      case '<': out += "&lt;"; break;
      case '>': out += "&gt;"; break;
      default: out += c;
    }
  }
  return out;
}

}  // namespace announcement_detail

Result<std::string> announcement(const CoordinatorConfig& config, const std::string& public_key) {
  const auto listen = parse_endpoint(config.listen);
  SIGNET_CHECK(listen, "listen was checked by its key");
  if (config::is_loopback(config.listen))
    return Error{ErrorKind::Mismatch, "listen: " + config.listen +
                                          " is only reachable from this machine; use an address "
                                          "that others can reach, such as tcp://0.0.0.0:7300"};
  if (listen->port == 0)
    return Error{ErrorKind::Mismatch,
                 "listen: port 0 picks a different port at each start; choose a fixed port"};
  return "<?xml version=\"1.0\" standalone=\"no\"?>\n"
         "<!DOCTYPE service-group SYSTEM \"avahi-service.dtd\">\n"
         "<service-group>\n"
         "  <name replace-wildcards=\"yes\">Signet on %h</name>\n"
         "  <service>\n"
         "    <type>_signet._tcp</type>\n"
         "    <port>" +
         std::to_string(listen->port) +
         "</port>\n"
         "    <txt-record>key=" +
         announcement_detail::escaped(public_key) +
         "</txt-record>\n"
         "  </service>\n"
         "</service-group>\n";
}

}  // namespace signet
