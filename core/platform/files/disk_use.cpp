#include "core/platform/files/disk_use.hpp"

#include <filesystem>
#include <system_error>

#include "core/platform/files/files.hpp"

namespace signet {

std::optional<std::uint64_t> room_for(const std::string& path) {
  std::error_code failed;
  const auto space = std::filesystem::space(folder_of(link_target(path)), failed);
  if (failed) return std::nullopt;
  return static_cast<std::uint64_t>(space.available);
}

}  // namespace signet
