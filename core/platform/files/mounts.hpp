#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace signet {

/// A line of /proc/self/mountinfo (proc(5)).
struct Mount {
  std::string root;   ///< the folder of the file system that is mounted
  std::string point;  ///< the place where it appears
  std::string type;
  std::vector<std::string> options;  ///< of the file system, such as "upperdir=/rw"

  bool operator==(const Mount&) const = default;
};

/// In the order of mounting. Skips lines of another form.
std::vector<Mount> parse_mounts(std::string_view mountinfo);

// Only on Linux:

/// True if a file that is written to `path` is lost at a reboot: its folder is on a tmpfs, a ramfs,
/// or an overlay that writes to one. If this process cannot see the upper layer, as in a container,
/// only a tmpfs of the default size is recognised.
bool writes_stay_in_ram(const std::string& path);

/// True if the existing file `path` is known to be lost at a reboot. False for a file in the lower
/// layer of an overlay, and on a read-only volume, which is filled again at each start like the
/// secrets of containers.
bool exists_only_in_ram(const std::string& path);

}  // namespace signet
