#include "core/platform/net/control_sockets.hpp"

#include <chrono>
#include <filesystem>
#include <system_error>

#include "core/platform/files/files.hpp"
#include "core/platform/files/plain_file.hpp"
#include "core/platform/net/control_path.hpp"

namespace signet {
namespace {

bool is_dead(const std::string& path) {
  const auto peer = look_for_control(path);
  return peer && *peer != ControlPeer::Listening;
}

/// A new coordinator's socket exists shortly before it accepts connections.
bool is_old(const std::string& path) {
  std::error_code failed;
  const auto changed = std::filesystem::last_write_time(path, failed);
  return !failed &&
         std::filesystem::file_time_type::clock::now() - changed > std::chrono::minutes(1);
}

}  // namespace

std::vector<std::string> answered_sockets(std::vector<std::string> paths) {
  std::erase_if(paths, is_dead);
  return paths;
}

std::size_t remove_dead_sockets(const std::string& folder, std::string_view suffix) {
  const auto names = names_in(folder, suffix);
  if (!names) return 0;
  std::size_t removed = 0;
  for (const std::string& name : *names) {
    const std::string path = folder + "/" + name;
    const auto peer = look_for_control(path);
    if (peer && *peer == ControlPeer::Stale && is_old(path) && remove_file(path)) ++removed;
  }
  return removed;
}

}  // namespace signet
