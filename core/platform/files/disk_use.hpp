#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace signet {

/// Counts the bytes that this process has written to disks since it started, as the kernel does:
/// whole pages, without file systems in memory.
class DiskWrites {
 public:
  /// False if the kernel was built without CONFIG_TASK_IO_ACCOUNTING.
  static bool are_counted();
  /// Never decreases. None unless are_counted().
  std::optional<std::uint64_t> total();

 private:
  [[maybe_unused]] unsigned long blocks_ =
      0;  // Linux's count, which wraps around on 32-bit systems
  std::uint64_t bytes_ = 0;
};

/// True if the folder of `path` is on an SD card or eMMC, which wear out early.
bool lies_on_card(const std::string& path);
/// Free bytes for this user in the folder of `path`; none if unknown.
std::optional<std::uint64_t> room_for(const std::string& path);

}  // namespace signet
