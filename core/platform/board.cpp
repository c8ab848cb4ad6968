#include "core/platform/board.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <thread>

#include <sys/statvfs.h>
#include <unistd.h>

#include "core/base/bytes.hpp"
#include "core/base/from_text.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/process/control_group.hpp"
#include "core/platform/system_error.hpp"

namespace signet {
namespace {

/// The value of the first line "KEY : value" of a file in /proc; "" if there is none.
std::string_view value_after(std::string_view text, std::string_view key) {
  while (!text.empty()) {
    const std::string_view line = text.substr(0, text.find('\n'));
    if (line.starts_with(key)) {
      const std::size_t colon = line.find(':');
      const std::size_t at =
          colon == std::string_view::npos ? colon : line.find_first_not_of(" \t", colon + 1);
      return at == std::string_view::npos ? "" : line.substr(at);
    }
    text.remove_prefix(std::min(text.size(), line.size() + 1));
  }
  return "";
}

struct ArmCore {
  std::string_view part;  // as in /proc/cpuinfo, for implementer 0x41
  const char* name;
};
constexpr std::array<ArmCore, 8> kArmCores = {{{"0xc05", "Cortex-A5"},
                                               {"0xc07", "Cortex-A7"},
                                               {"0xd03", "Cortex-A53"},
                                               {"0xd04", "Cortex-A35"},
                                               {"0xd05", "Cortex-A55"},
                                               {"0xd08", "Cortex-A72"},
                                               {"0xd0b", "Cortex-A76"},
                                               {"0xd0c", "Neoverse-N1"}}};

std::string text_or_nothing(const std::string& path) {
  const auto text = read_file(path);
  return text ? to_text(*text) : "";
}

}  // namespace

Result<std::uint64_t> parse_memory_available(std::string_view meminfo) {
  std::string_view value = value_after(meminfo, "MemAvailable");
  const auto kibibytes = take_from_text<std::uint64_t>(value);
  if (!kibibytes || value != " kB")
    return Error{ErrorKind::Malformed,
                 "/proc/meminfo: no readable line \"MemAvailable: <number> kB\""};
  return *kibibytes * 1024;
}

Result<std::uint64_t> memory_available() {
  const auto text = read_file("/proc/meminfo");
  if (!text) return text.error();
  const auto available = parse_memory_available(to_text(*text));
  if (!available) return available.error();
  return std::min(*available, memory_total());
}

std::uint64_t memory_total() {
  const std::uint64_t physical = static_cast<std::uint64_t>(::sysconf(_SC_PHYS_PAGES)) *
                                 static_cast<std::uint64_t>(::sysconf(_SC_PAGESIZE));
  return std::min(physical, memory_cgroup().limit.value_or(physical));
}

Result<std::uint64_t> space_left(const std::string& folder) {
  struct statvfs about = {};
  if (::statvfs(folder.c_str(), &about) != 0)
    return system_error(errno, folder, "cannot be accessed");
  return std::uint64_t{about.f_bavail} * about.f_frsize;
}

std::string board_name() {
  for (const char* path : {"/proc/device-tree/model", "/sys/class/dmi/id/product_name"}) {
    std::string text = text_or_nothing(path);
    text.resize(std::min({text.size(), text.find('\0'), text.find('\n')}));
    if (!text.empty()) return text;
  }
  return "";
}

std::string parse_processor_name(std::string_view cpuinfo) {
  const std::string_view part = value_after(cpuinfo, "CPU part");
  if (value_after(cpuinfo, "CPU implementer") == "0x41")
    for (const ArmCore& core : kArmCores)
      if (core.part == part) return core.name;
  if (!part.empty()) return "CPU part " + std::string(part);
  return std::string(value_after(cpuinfo, "model name"));
}

std::string processor_name() {
  return parse_processor_name(text_or_nothing("/proc/cpuinfo"));
}

unsigned processors_count() {
  return std::max(1U, std::thread::hardware_concurrency());
}

}  // namespace signet
