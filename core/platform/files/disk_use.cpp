#include "core/platform/files/disk_use.hpp"

#include <charconv>
#include <filesystem>
#include <system_error>

#include <sys/stat.h>
#include <sys/sysmacros.h>

#include "core/platform/files/files.hpp"

namespace signet {
namespace {

constexpr unsigned kCardMajor = 179;  // "mmcblk" of the kernel's devices.txt

}  // namespace

std::optional<std::uint64_t> parse_written_bytes(std::string_view text) {
  // With the line break, because "cancelled_write_bytes: " has the same ending.
  constexpr std::string_view kLine = "\nwrite_bytes: ";
  const std::size_t at = text.find(kLine);
  if (at == std::string_view::npos) return std::nullopt;
  const std::string_view rest = text.substr(at + kLine.size());
  std::uint64_t bytes = 0;
  const auto [end, failed] = std::from_chars(rest.data(), rest.data() + rest.size(), bytes);
  if (failed != std::errc() || end == rest.data()) return std::nullopt;
  return bytes;
}

std::optional<std::uint64_t> bytes_written_to_disk() {
  const auto text = read_file("/proc/self/io");
  return text ? parse_written_bytes(to_text(*text)) : std::nullopt;
}

bool lies_on_card(const std::string& path) {
  struct stat about = {};
  return ::stat(folder_of(link_target(path)).c_str(), &about) == 0 &&
         major(about.st_dev) == kCardMajor;
}

std::optional<std::uint64_t> room_for(const std::string& path) {
  std::error_code failed;
  const auto space = std::filesystem::space(folder_of(link_target(path)), failed);
  if (failed) return std::nullopt;
  return static_cast<std::uint64_t>(space.available);
}

}  // namespace signet
