#include "core/platform/files/process_lock.hpp"

#include <filesystem>
#include <fstream>

#include "tests/core/platform/temporary_folder.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace process_lock_test {

TEST_CASE("a read-only file has one holder, who is named under any of its paths", "[platform]") {
  const test::TemporaryFolder folder;
  std::ofstream(folder / "key") << "secret";
  std::filesystem::permissions(folder / "key", std::filesystem::perms::owner_read);
  std::filesystem::create_symlink(folder / "key", folder / "link");
  {
    const auto first = ProcessLock::take(folder / "key");
    REQUIRE(first);
    CHECK(std::ifstream(folder / "key").get() == 's');
    const auto second = ProcessLock::take(folder / "link");
    REQUIRE_FALSE(second);
    CHECK(second.error().kind == ErrorKind::Mismatch);
    CHECK(second.error().message ==
          folder / "link is in use by process " + std::to_string(::getpid()));
  }
  CHECK(ProcessLock::take(folder / "link"));
  CHECK(ProcessLock::take(folder / "none").error().kind == ErrorKind::Missing);
}

}  // namespace process_lock_test
}  // namespace signet
