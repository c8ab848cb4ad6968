#include "agent/board/saved_route.hpp"

#include "core/platform/files/files.hpp"
#include "tests/core/platform/temporary_folder.hpp"
#include "tests/support/catch.hpp"

namespace signet::saved_route_test {

TEST_CASE("a board's last route outlasts a restart, unless its file is damaged", "[agent][join]") {
  const test::TemporaryFolder etc, state;
  const bool is_service = GENERATE(false, true);
  const SavedRoute file(etc / "agent.key", is_service ? state / "." : "");
  const std::string path = (is_service ? state : etc) / "agent.address";
  CHECK_FALSE(file.read());
  LastRoute last{{{"laptop.local", 7300}, true}, "2001:db8::10"};
  // The file of 0.12 has no round trip.
  if (const int ms = GENERATE(0, 3, 4000); ms > 0)
    last.round_trip = {std::chrono::milliseconds(ms), ms == 3};
  REQUIRE(file.save(last));
  CHECK(exists(path));
  CHECK((file.read() == last));
  for (const std::string_view text :
       {"", "tcp://laptop:7300 4", "laptop 4 192.0.2.1", "tcp://laptop:7300 4 laptop"}) {
    REQUIRE(write_file_atomically(path, view_bytes(text)));
    CHECK_FALSE(file.read());
  }
}

}  // namespace signet::saved_route_test
