#include "core/platform/files/disk_use.hpp"

#include "tests/support/catch.hpp"

namespace signet {
namespace disk_use_test {

TEST_CASE("the bytes written by a process are parsed from the kernel's text", "[core][platform]") {
  CHECK(parse_written_bytes("rchar: 1\nwrite_bytes: 4096\ncancelled_write_bytes: 7\n") == 4096U);
  for (const char* none : {"", "cancelled_write_bytes: 7\n", "\nwrite_bytes: x\n"})
    CHECK_FALSE(parse_written_bytes(none));
}

TEST_CASE("the room in a folder is known, and that in one that is missing is not",
          "[core][platform]") {
  CHECK(room_for("/tmp/file").value_or(0) > 0);
  CHECK_FALSE(room_for("/no/such/folder/file"));
  CHECK_FALSE(lies_on_card("/proc/self"));
}

}  // namespace disk_use_test
}  // namespace signet
