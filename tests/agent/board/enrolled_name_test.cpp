#include "agent/board/enrolled_name.hpp"

#include "core/platform/files/files.hpp"
#include "tests/core/platform/temporary_folder.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace enrolled_name_test {

TEST_CASE("a board's name is that of its last enrolment, or the one it was given since",
          "[agent][join]") {
  const test::TemporaryFolder etc, state;
  const EnrolledName of_join(etc / "agent.key", ""), of_service(etc / "agent.key", state / ".");
  CHECK_FALSE(of_service.read());

  REQUIRE(of_join.save("attic", "first key"));
  CHECK(exists(etc / "agent.name"));
  REQUIRE(of_service.save("attic", "first key"));
  CHECK_FALSE(exists(state / "agent.name"));
  CHECK(of_service.read() == "attic");

  REQUIRE(of_service.save("loft", "first key"));
  CHECK(of_service.read() == "loft");

  // A copy of the card joins as another board.
  REQUIRE(of_join.save("cellar", "second key"));
  CHECK(of_service.read() == "cellar");
}

TEST_CASE("a board without the file of join gets its name from the agent", "[agent][join]") {
  const test::TemporaryFolder etc, state;
  const EnrolledName name(etc / "agent.key", state / ".");
  REQUIRE(write_public_file(state / "agent.name", view_bytes("a/#\nkey\n")));
  CHECK_FALSE(name.read());
  REQUIRE(name.save("attic", "key"));
  CHECK(name.read() == "attic");
  CHECK_FALSE(EnrolledName(etc / "other.key", state / ".").read());
}

}  // namespace enrolled_name_test
}  // namespace signet
