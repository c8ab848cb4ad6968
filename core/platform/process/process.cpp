#include "core/platform/process/process.hpp"

#include <atomic>
#include <cerrno>
#include <cstring>
#include <string>

#include <pwd.h>
#include <sys/resource.h>
#include <unistd.h>

#ifdef __GLIBC__
#include <malloc.h>
#endif

#include "core/base/bytes.hpp"
#include "core/base/from_text.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/system_calls.hpp"
#include "core/platform/system_error.hpp"

namespace signet {
namespace {

Result<std::uint64_t> bytes_of_status_line(std::string_view status, std::string_view key) {
  const Error malformed{ErrorKind::Malformed, "/proc/self/status: no readable line \"" +
                                                  std::string(key) + " <number> kB\""};
  const std::size_t at = status.find(key);
  if (at == std::string_view::npos) return malformed;
  const std::size_t digits = status.find_first_not_of(" \t", at + key.size());
  if (digits == std::string_view::npos) return malformed;
  std::string_view rest = status.substr(digits);
  const auto kibibytes = take_from_text<std::uint64_t>(rest);
  if (!kibibytes || !rest.starts_with(" kB")) return malformed;
  return *kibibytes * 1024;
}

}  // namespace

std::uint64_t raise_descriptor_limit() {
  rlimit limit = {};
  ::getrlimit(RLIMIT_NOFILE, &limit);
  const rlimit raised{open_files_max(), limit.rlim_max};
  return ::setrlimit(RLIMIT_NOFILE, &raised) == 0 ? raised.rlim_cur : limit.rlim_cur;
}

#ifdef __GLIBC__
constexpr int kKept = 256 << 20, kKeptUnasked = 128 << 10;  // bytes; the second is glibc's default
constexpr int kLargeModel = 9 << 20, kHeapBlockMax = 32 << 20;  // the second is glibc's maximum
static std::atomic<int> heap_block_max = kLargeModel;
#endif

// Only glibc has these options; with other libraries, these functions do nothing.
void keep_freed_memory() {
#ifdef __GLIBC__
  ::mallopt(M_MMAP_THRESHOLD, heap_block_max);  // rejected on 32-bit systems
  ::mallopt(M_TRIM_THRESHOLD, kKept);
#endif
}

void expect_model_of([[maybe_unused]] std::size_t parameters) {
#ifdef __GLIBC__
  heap_block_max = parameters < kLargeModel / sizeof(float) ? kHeapBlockMax : kLargeModel;
  ::mallopt(M_MMAP_THRESHOLD, heap_block_max);
#endif
}

void return_freed_memory() {
#ifdef __GLIBC__
  // malloc_trim() does not release the ends of other threads' heaps (up to 64 MiB each), but free()
  // then does.
  ::mallopt(M_TRIM_THRESHOLD, kKeptUnasked);
  ::malloc_trim(0);
#endif
}

void return_large_blocks() {
#ifdef __GLIBC__
  ::mallopt(M_MMAP_THRESHOLD, 1 << 20);
#endif
}

void hide_arguments(std::span<char* const> arguments, std::string_view secret) {
  for (char* const argument : arguments) {
    const std::string_view text = argument;  // may be "--option=secret"
    if (text == secret || text.ends_with("=" + std::string(secret)))
      std::memset(argument + text.size() - secret.size(), '*', secret.size());
  }
}

int process_id() {
  return ::getpid();
}

bool is_root() {
  return ::geteuid() == 0;
}

bool user_exists(const std::string& name) {
  return ::getpwnam(name.c_str()) != nullptr;
}

Result<ResidentMemory> parse_resident_memory(std::string_view status) {
  const auto now = bytes_of_status_line(status, "VmRSS:");
  if (!now) return now.error();
  const auto peak = bytes_of_status_line(status, "VmHWM:");
  if (!peak) return peak.error();
  return ResidentMemory{*now, *peak};
}

}  // namespace signet
