#include "agent/board/saved_route.hpp"

#include <filesystem>
#include <sstream>

#include "core/platform/files/files.hpp"
#include "core/platform/net/own_networks.hpp"

namespace signet {

SavedRoute::SavedRoute(const std::string& key_file, const std::string& state_folder) {
  std::filesystem::path path = key_file.empty() ? "agent.key" : key_file;
  path.extension() == ".key" ? path.replace_extension(".address") : path += ".address";
  if (!state_folder.empty()) {
    path_ = state_folder + "/" + path.filename().string();
  } else if (!key_file.empty()) {
    path_ = path.string();
  }
}

std::optional<LastRoute> SavedRoute::read() const {
  constexpr std::size_t kBytesMax = 512;
  if (path_.empty()) return std::nullopt;
  const auto bytes = read_file_start(path_, kBytesMax);
  std::istringstream words(bytes ? to_text(*bytes) : "");
  std::string address, family, peer;
  words >> address >> family >> peer;
  const auto to = parse_endpoint(address);
  if (!to || (family != "4" && family != "6") || !parse_ip_address(peer)) return std::nullopt;
  return LastRoute{{*to, family == "6"}, peer};
}

Status SavedRoute::save(const LastRoute& last) const {
  if (path_.empty()) return {};
  const std::string text =
      last.route.to.text() + (last.route.v6 ? " 6 " : " 4 ") + last.peer + "\n";
  return write_public_file(path_, view_bytes(text));
}

}  // namespace signet
