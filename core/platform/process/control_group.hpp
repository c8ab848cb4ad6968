#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace signet {

/// The memory controller of this process's cgroup, of version 1 or 2.
struct MemoryCgroup {
  /// No limit has an effect, as with the default command line of Raspberry Pi's kernels.
  bool disabled = false;
  /// Bytes; the lowest limit of the cgroup and its parents, including memory.high.
  std::optional<std::uint64_t> limit = {};

  bool operator==(const MemoryCgroup&) const = default;
};

/// Reads /proc and the cgroup's files below `root`. Unreadable files give no limit.
MemoryCgroup memory_cgroup(const std::string& root = "");

}  // namespace signet
