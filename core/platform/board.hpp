#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "core/base/result.hpp"

namespace signet {

/// Memory in bytes that programs can use without swapping, at most memory_total(). Fails like
/// read_file() and parse_memory_available().
Result<std::uint64_t> memory_available();
/// Size of this machine's memory in bytes, or the limit of this process's cgroup if that is lower.
std::uint64_t memory_total();
/// MemAvailable from the text of /proc/meminfo (proc(5)). Fails with Malformed.
Result<std::uint64_t> parse_memory_available(std::string_view meminfo);

/// Free bytes for this user in the file system of `folder`. Fails with Missing, Denied or
/// Unavailable, naming it.
Result<std::uint64_t> space_left(const std::string& folder);

/// Model of the board, such as "Raspberry Pi 4 Model B Rev 1.4"; "" if unknown.
std::string board_name();
/// Name of the processor, such as "Cortex-A72"; "" if unknown.
std::string processor_name();
/// The same from the text of /proc/cpuinfo, whose format depends on the architecture.
std::string parse_processor_name(std::string_view cpuinfo);
/// Number of threads that can run in parallel, at least 1.
unsigned processors_count();

/// Changes the user of this process permanently; requires root. Fails with Missing or Denied. Only
/// on Linux.
Status become_user(const std::string& name);

}  // namespace signet
