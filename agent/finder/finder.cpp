#include "agent/finder/finder.hpp"

#include <chrono>

#include "agent/finder/announcements.hpp"
#include "core/base/error.hpp"
#include "core/platform/process/process.hpp"

namespace signet {

namespace {

constexpr Duration kBrowse = std::chrono::seconds(10);

Error cannot_browse(const Error& why) {
  if (why.kind == ErrorKind::Missing)
    return make_error(ErrorKind::Missing,
                      "coordinator = \"mdns\" needs Avahi's command avahi-browse",
                      "install it with: sudo apt install avahi-daemon avahi-utils");
  return with_remedy(why,
                     "check that Avahi is running: systemctl status avahi-daemon (or install "
                     "it with: sudo apt install avahi-daemon avahi-utils)");
}

}  // namespace

Result<std::vector<std::string>> find_coordinator(const std::string& server_key) {
  const auto browsed = output_of_program(
      {"avahi-browse", "--parsable", "--resolve", "--terminate", "--no-db-lookup", kServiceType},
      kBrowse);
  if (!browsed) return cannot_browse(browsed.error());
  auto found = announced_addresses(*browsed, server_key);
  if (!found.empty()) return found;
  return make_error(ErrorKind::Missing,
                    "mDNS found no coordinator that matches the configured server_key",
                    "set up `signet-coordinator announce` on the coordinator's machine, or set "
                    "`coordinator` in the agent's configuration to that machine's address");
}

}  // namespace signet
