#include "agent/board/saved_route.hpp"

#include <chrono>
#include <cstdint>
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
  LastRoute last{{*to, family == "6"}, peer};
  std::string kind;
  if (std::int32_t ms = 0; words >> ms >> kind && ms > 0)
    last.round_trip = {std::chrono::milliseconds(ms), kind == "exact"};
  return last;
}

Status SavedRoute::save(const LastRoute& last) const {
  if (path_.empty()) return {};
  std::string text = last.route.to.text() + (last.route.v6 ? " 6 " : " 4 ") + last.peer;
  if (const auto& trip = last.round_trip)
    text += " " + std::to_string(trip->time / std::chrono::milliseconds(1)) +
            (trip->is_exact ? " exact" : " at-most");
  return write_public_file(path_, view_bytes(text + "\n"));
}

}  // namespace signet
