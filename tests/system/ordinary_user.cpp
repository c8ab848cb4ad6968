#include "tests/system/ordinary_user.hpp"

#include <array>
#include <cstdlib>
#include <filesystem>
#include <system_error>

#include <grp.h>
#include <linux/capability.h>
#include <sys/fsuid.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "core/base/check.hpp"
#include "tests/core/platform/temporary_folder.hpp"
#include "tests/support/source_folder.hpp"

namespace signet::test {

namespace {

namespace fs = std::filesystem;

constexpr unsigned kNobody = 65534;  // user and group

/// Makes "nobody" the owner of new files. Returns false if that user does not exist here.
bool create_files_as_nobody() {
  __user_cap_header_struct header{_LINUX_CAPABILITY_VERSION_3, 0};
  std::array<__user_cap_data_struct, _LINUX_CAPABILITY_U32S_3> privileges{};
  SIGNET_CHECK(::syscall(SYS_capget, &header, privileges.data()) == 0, "capget");
  ::setfsuid(kNobody);
  if (::setfsuid(kNobody) != static_cast<int>(kNobody)) return false;  // returns the previous user
  ::setfsgid(kNobody);
  // setfsuid() has dropped the privileges over files.
  SIGNET_CHECK(::syscall(SYS_capset, &header, privileges.data()) == 0, "capset");
  return true;
}

bool changes_user() {
  static const bool changes = ::geteuid() == 0 && SIGNET_EMULATED == 0 && create_files_as_nobody();
  return changes;
}

bool others_may(const fs::path& path, fs::perms what) {
  return (fs::status(path).permissions() & what) != fs::perms::none;
}

bool is_public(const fs::path& file) {
  for (fs::path folder = file.parent_path(); folder.has_relative_path();
       folder = folder.parent_path())
    if (!others_may(folder, fs::perms::others_exec)) return false;
  return others_may(file, fs::perms::others_read);
}

/// Runs before the first test, and before the first thread, which inherits the owner of new files.
[[maybe_unused]] const bool kPrepared = []() noexcept {
  const char* options = std::getenv("TSAN_OPTIONS");
  if (!changes_user() || options == nullptr) return false;
  const std::string file = accessible(std::string(kSourceFolder) + "/tests/tsan.supp");
  return ::setenv("TSAN_OPTIONS", (std::string(options) + " suppressions=" + file).c_str(), 1) == 0;
}();

}  // namespace

bool programs_run_as_root() {
  return ::geteuid() == 0 && !changes_user();
}

bool become_ordinary_user() {
  return !changes_user() ||
         (::setgroups(0, nullptr) == 0 && ::setgid(kNobody) == 0 && ::setuid(kNobody) == 0);
}

std::string accessible(const std::string& path) {
  if (!changes_user() || !fs::exists(path)) return path;
  const fs::path file = fs::canonical(path);
  if (is_public(file)) return file;
  static const TemporaryFolder copies;
  std::string copy = copies / file.filename();
  std::error_code no_link;
  if (others_may(file, fs::perms::others_read)) fs::create_hard_link(file, copy, no_link);
  if (!fs::exists(copy)) fs::copy_file(file, copy);
  return copy;
}

}  // namespace signet::test
