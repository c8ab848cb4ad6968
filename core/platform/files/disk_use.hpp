#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace signet {

/// Bytes that this process has written to disks since it started, as counted by the kernel
/// (/proc/self/io): whole pages, without file systems in memory. None if the kernel does not count
/// them.
std::optional<std::uint64_t> bytes_written_to_disk();
/// The number in the line "write_bytes: " of /proc/PID/io.
std::optional<std::uint64_t> parse_written_bytes(std::string_view text);

/// True if the folder of `path` is on an SD card or eMMC, which wear out early.
bool lies_on_card(const std::string& path);
/// Free bytes for this user in the folder of `path`; none if unknown.
std::optional<std::uint64_t> room_for(const std::string& path);

}  // namespace signet
