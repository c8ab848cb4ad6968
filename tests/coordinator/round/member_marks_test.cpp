#include "coordinator/round/member_marks.hpp"

#include "tests/support/catch.hpp"

namespace signet {

TEST_CASE("saved marks keep their layout, and cut ones are refused", "[coordinator][round]") {
  const ByteView saved = view_bytes(std::string_view("\7\0\0\0\5\0\0\0\3\0\0\0hot", 15));
  Roster roster(Duration{});
  roster.remember("ada", AgentId{1}, 100);
  roster.remember("bob", AgentId{7}, 100);
  REQUIRE(restore_marks(saved, roster));
  const Member::Marks expected{.outlying = "hot", .outvoted = true, .released = true};
  CHECK(roster.find_name("ada")->marks == Member::Marks());
  CHECK(roster.find_name("bob")->marks == expected);
  CHECK(to_text(pack_marks(roster)) == to_text(saved));

  for (std::size_t size = 1; size < saved.size(); ++size) {
    const Status restored = restore_marks(saved.first(size), roster);
    REQUIRE_FALSE(restored);
    CHECK(restored.error().kind == ErrorKind::Corrupt);
    CHECK(restored.error().message.ends_with("restore a copy or start over with --fresh"));
  }
}

}  // namespace signet
