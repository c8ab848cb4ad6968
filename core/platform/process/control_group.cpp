#include "core/platform/process/control_group.hpp"

#include <algorithm>
#include <sstream>
#include <string_view>
#include <vector>

#include "core/base/from_text.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/files/mounts.hpp"

namespace signet {
namespace control_group_detail {

// Version 1 has a number near 2^63 in place of "max"; with a 32-bit kernel, near 2^43.
constexpr std::uint64_t kUnlimited = std::uint64_t{1} << 42;

std::string text_in(const std::string& path) {
  const auto bytes = read_file(path);
  return bytes ? to_text(*bytes) : "";
}

/// The rest of the first line that begins with `start`.
std::optional<std::string> line_after(const std::string& text, std::string_view start) {
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);)
    if (line.starts_with(start)) return line.substr(start.size());
  return std::nullopt;
}

/// From the lines "NUMBER:CONTROLLERS:PATH" of /proc/self/cgroup.
std::optional<std::string> group_of_version_1(const std::string& groups) {
  std::istringstream lines(groups);
  for (std::string line; std::getline(lines, line);) {
    const std::size_t first = line.find(':') + 1, end = line.find(':', first);
    if (end != std::string::npos &&
        ("," + line.substr(first, end - first) + ",").contains(",memory,"))
      return line.substr(end + 1);
  }
  return std::nullopt;
}

/// The folders of `group` and of its parents in this mount. A container may see its own cgroup at
/// the top.
std::vector<std::string> folders_of(std::string group, const Mount& mount) {
  const std::string top = mount.root == "/" ? "" : mount.root;
  std::vector<std::string> folders;
  if (!(group + "/").starts_with(top + "/") || group.starts_with("/..")) return folders;
  for (group.erase(0, top.size()); group.size() > 1; group.erase(group.rfind('/')))
    folders.push_back(mount.point + group);
  folders.push_back(mount.point);
  return folders;
}

void add_limit(const std::string& text, MemoryCgroup& cgroup) {
  std::string_view line = text;
  const std::uint64_t bytes = take_from_text<std::uint64_t>(line).value_or(0);
  if (bytes > 0 && bytes < cgroup.limit.value_or(kUnlimited)) cgroup.limit = bytes;
}

void add_limits(const std::string& folder, MemoryCgroup& cgroup) {
  for (const char* file : {"/memory.max", "/memory.high", "/memory.limit_in_bytes"})
    add_limit(text_in(folder + file), cgroup);
  // In version 1, this includes the parents that a container does not see.
  add_limit(line_after(text_in(folder + "/memory.stat"), "hierarchical_memory_limit ").value_or(""),
            cgroup);
}

/// Recent kernels have no line for memory in /proc/cgroups.
bool is_disabled(const std::string& root, const std::vector<Mount>& mounts) {
  if (const auto line = line_after(text_in(root + "/proc/cgroups"), "memory\t"))
    return line->ends_with("\t0");
  const auto unified = std::ranges::find(mounts, "cgroup2", &Mount::type);
  const std::string controllers =
      unified == mounts.end() ? "" : text_in(root + unified->point + "/cgroup.controllers");
  return !controllers.empty() && !controllers.contains("memory");
}

}  // namespace control_group_detail

MemoryCgroup memory_cgroup(const std::string& root) {
  using namespace control_group_detail;
  const std::string groups = text_in(root + "/proc/self/cgroup");
  const std::vector<Mount> mounts = parse_mounts(text_in(root + "/proc/self/mountinfo"));
  const auto of_version_1 = group_of_version_1(groups);
  const auto group = of_version_1 ? of_version_1 : line_after(groups, "0::");
  MemoryCgroup cgroup{!of_version_1 && is_disabled(root, mounts)};
  for (const Mount& mount : mounts) {
    const bool has_memory =
        of_version_1 ? mount.type == "cgroup" && std::ranges::count(mount.options, "memory") > 0
                     : mount.type == "cgroup2";
    if (!group || !has_memory) continue;
    for (const std::string& folder : folders_of(*group, mount)) add_limits(root + folder, cgroup);
  }
  return cgroup;
}

}  // namespace signet
