// What the guards of memory, disk and keys need from the system.

#include <utility>

#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>

#include "core/platform/files/disk_use.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/net/keys.hpp"
#include "core/platform/process/process.hpp"

namespace signet {
namespace {

constexpr unsigned kCardMajor = 179;        // "mmcblk" of the kernel's devices.txt
constexpr std::uint64_t kBlockBytes = 512;  // the unit of getrusage(2)

}  // namespace

bool DiskWrites::are_counted() {
  static const bool counted = exists("/proc/self/io");
  return counted;
}

// /proc/self/io has the same count, but only root can read it while NoCoreDumps protects a key.
std::optional<std::uint64_t> DiskWrites::total() {
  rusage used = {};
  if (!are_counted() || ::getrusage(RUSAGE_SELF, &used) != 0) return std::nullopt;
  const auto blocks = static_cast<unsigned long>(used.ru_oublock);
  bytes_ += kBlockBytes * (blocks - std::exchange(blocks_, blocks));
  return bytes_;
}

bool lies_on_card(const std::string& path) {
  struct stat about = {};
  return ::stat(folder_of(link_target(path)).c_str(), &about) == 0 &&
         major(about.st_dev) == kCardMajor;
}

Result<ResidentMemory> resident_memory() {
  const auto status = read_file("/proc/self/status");
  if (!status) return status.error();
  return parse_resident_memory(to_text(*status));
}

NoCoreDumps::NoCoreDumps() {
  ::prctl(PR_SET_DUMPABLE, 0);
}

NoCoreDumps::~NoCoreDumps() {
  ::prctl(PR_SET_DUMPABLE, 1);
}

std::vector<std::string> missing_guards() {
  return {};
}

}  // namespace signet
