#include <cstdint>
#include <filesystem>
#include <optional>
#include <system_error>

#include <linux/magic.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/vfs.h>

#include "core/platform/files/access.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/files/mounts.hpp"

namespace signet {
namespace mounts_detail {

namespace fs = std::filesystem;
using FileSystem = struct statfs;

std::optional<FileSystem> file_system_of(const fs::path& path) {
  FileSystem about = {};
  return ::statfs(path.c_str(), &about) == 0 ? std::optional(about) : std::nullopt;
}

bool has_type(const FileSystem& about, std::uint32_t magic) {
  return static_cast<std::uint32_t>(about.f_type) == magic;
}

bool is_ram(const FileSystem& about) {
  return has_type(about, TMPFS_MAGIC) || has_type(about, RAMFS_MAGIC);
}

/// The path without links; its end need not exist.
fs::path real_path(const std::string& path) {
  std::error_code failed;  // The empty result has no file system.
  return fs::weakly_canonical(fs::absolute(link_target(path), failed), failed);
}

/// The place of `path` in the upper layer of its overlay, if this process sees that layer in RAM.
/// An overlay reports the sizes of its upper layer, which excludes other folders of that name.
std::optional<fs::path> place_in_ram_layer(const fs::path& path, const FileSystem& overlay) {
  constexpr std::string_view kUpper = "upperdir=";
  const auto text = read_file("/proc/self/mountinfo");
  const Mount* own = nullptr;
  const std::vector<Mount> mounts = parse_mounts(text ? to_text(*text) : "");
  for (const Mount& mount : mounts)
    if ((mount.point == "/" || (path.string() + "/").starts_with(mount.point + "/")) &&
        (own == nullptr || mount.point.size() >= own->point.size()))
      own = &mount;
  if (own == nullptr) return std::nullopt;
  for (const std::string& option : own->options) {
    if (!option.starts_with(kUpper)) continue;
    const std::string upper = option.substr(kUpper.size());
    if (const auto about = file_system_of(upper);
        about && is_ram(*about) && about->f_blocks == overlay.f_blocks)
      return fs::path(upper + own->root) / path.lexically_relative(own->point);
  }
  return std::nullopt;
}

/// By default, a tmpfs has as many inodes as blocks, which file systems on disks never have.
bool has_sizes_of_tmpfs(const FileSystem& about) {
  return about.f_blocks > 0 && about.f_files == about.f_blocks;
}

bool is_on_root(const fs::path& path) {
  struct stat own = {}, root = {};
  return ::stat(path.c_str(), &own) == 0 && ::stat("/", &root) == 0 && own.st_dev == root.st_dev;
}

}  // namespace mounts_detail

bool writes_stay_in_ram(const std::string& path) {
  using namespace mounts_detail;
  fs::path place = real_path(path);
  while (!is_visible(place) && place.has_relative_path()) place = place.parent_path();
  const auto about = file_system_of(place);
  if (!about) return false;
  if (!has_type(*about, OVERLAYFS_SUPER_MAGIC)) return is_ram(*about);
  return has_sizes_of_tmpfs(*about) || place_in_ram_layer(place, *about).has_value();
}

bool exists_only_in_ram(const std::string& path) {
  using namespace mounts_detail;
  const fs::path place = real_path(path);
  const auto about = file_system_of(place);
  if (!about) return false;
  // For a service, the root is read-only, too.
  if (is_ram(*about)) return (about->f_flags & ST_RDONLY) == 0 || is_on_root(place);
  if (!has_type(*about, OVERLAYFS_SUPER_MAGIC)) return false;
  const auto upper = place_in_ram_layer(place, *about);
  return upper && is_visible(*upper);
}

}  // namespace signet
