#include "agent/finder/announcements.hpp"

#include <algorithm>
#include <array>
#include <optional>

#include "core/config/rules.hpp"

namespace signet {

namespace announcements_detail {

// Format of a resolved line: =;interface;protocol;instance;type;domain;host;address;port;"entry"
// "entry"
enum Part : std::size_t { kMark, kInterface, kAddress = 7, kPort, kEntries, kParts };

std::optional<std::array<std::string_view, kParts>> parts_of(std::string_view line) {
  std::array<std::string_view, kParts> parts;
  for (std::size_t i = 0; i + 1 < kParts; ++i) {
    const std::size_t end = line.find(';');
    if (end == std::string_view::npos) return std::nullopt;
    parts.at(i) = line.substr(0, end);
    line.remove_prefix(end + 1);
  }
  parts[kEntries] = line;
  return parts;
}

/// True if one of the quoted entries is this key. Keys contain no quotation marks.
bool has_key(std::string_view entries, std::string_view key) {
  return entries.contains('"' + std::string(kKeyEntry) + std::string(key) + '"');
}

/// The protocol column is that of the query; both protocols return addresses of either family.
bool is_v6(const std::array<std::string_view, kParts>& parts) {
  return parts[kAddress].contains(':');
}

std::string host_of(const std::array<std::string_view, kParts>& parts) {
  std::string host(parts[kAddress]);
  if (!is_v6(parts)) return host;
  // Link-local addresses need the name of the interface.
  if (host.starts_with("fe80:")) host += "%" + std::string(parts[kInterface]);
  return "[" + host + "]";
}

}  // namespace announcements_detail

std::vector<std::string> announced_addresses(std::string_view browsed,
                                             std::string_view server_key) {
  using namespace announcements_detail;
  std::vector<std::string> v4, v6;
  while (!browsed.empty()) {
    const std::string_view line = browsed.substr(0, browsed.find('\n'));
    browsed.remove_prefix(std::min(browsed.size(), line.size() + 1));
    const auto parts = parts_of(line);
    if (!parts || (*parts)[kMark] != "=" || !has_key((*parts)[kEntries], server_key)) continue;
    const std::string address = "tcp://" + host_of(*parts) + ":" + std::string((*parts)[kPort]);
    if (!config::connect_rule().accepts(address)) continue;
    auto& found = is_v6(*parts) ? v6 : v4;
    if (std::ranges::find(found, address) == found.end()) found.push_back(address);
  }
  v4.insert(v4.end(), v6.begin(), v6.end());
  v4.resize(std::min(v4.size(), kFoundMax));
  return v4;
}

}  // namespace signet
