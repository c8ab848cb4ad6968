#include "core/platform/files/disk_use.hpp"

#include "core/platform/files/files.hpp"
#include "tests/core/platform/temporary_folder.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace disk_use_test {

TEST_CASE("the bytes that a process writes to a disk are counted once", "[core][platform]") {
  const test::TemporaryFolder disk("/var/tmp");
  if (!DiskWrites::are_counted() || disk.is_in_memory()) SKIP("writes are not counted here");
  constexpr std::uint64_t kSize = 4 << 20;
  DiskWrites writes;
  const std::uint64_t before = writes.total().value_or(0);
  REQUIRE(write_file_atomically(disk / "file", Bytes(kSize)));
  for (int look = 0; look < 2; ++look) {
    const std::uint64_t written = writes.total().value_or(0) - before;
    CHECK(written >= kSize);
    CHECK(written < 2 * kSize);
  }
}

TEST_CASE("the room in a folder is known, and that in one that is missing is not",
          "[core][platform]") {
  CHECK(room_for("/tmp/file").value_or(0) > 0);
  CHECK_FALSE(room_for("/no/such/folder/file"));
  CHECK_FALSE(lies_on_card("/proc/self"));
}

}  // namespace disk_use_test
}  // namespace signet
