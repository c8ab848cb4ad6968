// What the guards of memory, disk and keys need from the system.

#include <cerrno>

#include <libproc.h>
#include <sys/resource.h>
#include <unistd.h>

#include "core/platform/files/disk_use.hpp"
#include "core/platform/net/keys.hpp"
#include "core/platform/process/open_files.hpp"
#include "core/platform/process/process.hpp"
#include "core/platform/system_error.hpp"

namespace signet {
namespace {

std::optional<rusage_info_v4> own_usage() {
  rusage_info_v4 usage = {};
  if (::proc_pid_rusage(::getpid(), RUSAGE_INFO_V4, reinterpret_cast<rusage_info_t*>(&usage)) != 0)
    return std::nullopt;
  return usage;
}

/// The limit that the process had at the first call.
rlimit first_core_limit() {
  static const rlimit first = [] {
    rlimit limit = {};
    ::getrlimit(RLIMIT_CORE, &limit);
    return limit;
  }();
  return first;
}

}  // namespace

bool DiskWrites::are_counted() {
  return own_usage().has_value();
}

std::optional<std::uint64_t> DiskWrites::total() {
  const auto usage = own_usage();
  if (!usage) return std::nullopt;
  return bytes_ = usage->ri_diskio_byteswritten;
}

bool lies_on_card(const std::string& /*path*/) {
  return false;
}

// Unlike the resident size, the footprint includes pages that the system has compressed.
Result<ResidentMemory> resident_memory() {
  const auto usage = own_usage();
  if (!usage) return system_error(errno, "the memory of this process", "cannot be measured");
  return ResidentMemory{usage->ri_phys_footprint, usage->ri_lifetime_max_phys_footprint};
}

NoCoreDumps::NoCoreDumps() {
  const rlimit none{0, first_core_limit().rlim_max};
  ::setrlimit(RLIMIT_CORE, &none);
}

NoCoreDumps::~NoCoreDumps() {
  const rlimit first = first_core_limit();
  ::setrlimit(RLIMIT_CORE, &first);
}

// A program cannot replace the accept() of libzmq here, as linux/reserved_files.cpp does.
std::vector<std::string> missing_guards() {
  return {
      "on macOS, more than " + std::to_string(OpenFiles::of_process().boards_max()) +
          " connections can use up the coordinator's open files and stop it; open its port only to "
          "a network that you trust",
      "on macOS, SD cards are not recognised; if the state is on one, set writes_gb_per_day = 20"};
}

}  // namespace signet
