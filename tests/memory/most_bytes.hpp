#pragma once

#include <algorithm>
#include <cstdint>
#include <fstream>
#include <functional>
#include <string>

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "core/base/check.hpp"
#include "core/platform/process/process.hpp"
#include "tests/support/catch.hpp"

namespace signet::test {

/// The resident pages of programs and libraries, in bytes.
inline std::uint64_t resident_code() {
  std::ifstream status("/proc/self/status");
  std::uint64_t kibibytes = 0;
  for (std::string word; status >> word;)
    if (word == "RssFile:") status >> kibibytes;
  return kibibytes * 1024;
}

/// Peak memory of `work` in bytes, without the memory in use at its call of `begin`, and without
/// its code, whose size depends on the build. Runs in a separate process.
inline std::uint64_t most_bytes(
    const std::function<void(const std::function<void()>& begin)>& work) {
  int ends[2] = {};
  SIGNET_CHECK(::pipe(ends) == 0, "a pipe");
  const pid_t child = ::fork();
  SIGNET_CHECK(child >= 0, "a process");
  if (child == 0) {
    keep_freed_memory();
    std::uint64_t before = 0;
    work([&before] {
      return_freed_memory();
      keep_freed_memory();
      // Resets the peak (proc(5)).
      const int refs = ::open("/proc/self/clear_refs", O_WRONLY | O_CLOEXEC);
      SIGNET_CHECK(refs >= 0 && ::write(refs, "5", 1) == 1, "the peak can be forgotten");
      before = resident_memory()->now - resident_code();
    });
    before += resident_code();
    const std::uint64_t taken = std::max(resident_memory()->peak, before) - before;
    const bool told = ::write(ends[1], &taken, sizeof taken) == sizeof taken;
    ::_exit(told ? 0 : 1);
  }
  ::close(ends[1]);
  std::uint64_t taken = 0;
  const bool heard = ::read(ends[0], &taken, sizeof taken) == sizeof taken;
  ::close(ends[0]);
  int status = 0;
  ::waitpid(child, &status, 0);
  REQUIRE(heard);
  REQUIRE(status == 0);
  return taken;
}

}  // namespace signet::test
