#include "core/platform/process/open_files.hpp"

#include <algorithm>
#include <bit>

#include <sys/resource.h>

namespace signet {

namespace {

// Descriptors that a coordinator has open all the time, and those that it keeps free.
constexpr std::uint64_t kFilesInUse = 64, kFilesReserved = 64;

}  // namespace

OpenFiles OpenFiles::of_process() {
  rlimit limit = {};
  ::getrlimit(RLIMIT_NOFILE, &limit);
  return {limit.rlim_cur};
}

std::uint64_t OpenFiles::first_reserved() const {
  return limit - std::min(kFilesReserved, limit / 4);
}

std::uint64_t OpenFiles::boards_max() const {
  return first_reserved() - std::min(kFilesInUse, first_reserved());
}

Status OpenFiles::check(std::uint64_t boards) const {
  if (boards <= boards_max()) return {};
  return Error{ErrorKind::Full, "round.agents is " + std::to_string(boards) +
                                    ", but the limit of " + std::to_string(limit) +
                                    " open files allows only " + std::to_string(boards_max()) +
                                    " boards; " + remedy(boards)};
}

std::string OpenFiles::remedy(std::uint64_t boards) {
  const std::string files = std::to_string(std::bit_ceil(boards + kFilesInUse + kFilesReserved));
  return "raise the coordinator's hard limit on open files (set LimitNOFILE=" + files +
         " in its systemd unit, pass `--ulimit nofile=" + files +
         "` to its container, or run `ulimit -n " + files +
         "` as root), then restart the coordinator";
}

}  // namespace signet
