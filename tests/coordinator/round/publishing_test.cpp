// Which agents receive updates.
#include "tests/coordinator/round/round_fixture.hpp"

namespace signet {
namespace round_publishing_test {

using test::RoundFixture;

std::vector<PeerId> peers_of_last_update(const RoundFixture& fixture) {
  for (const auto& action : fixture.actions)
    if (const auto* publish = std::get_if<Publish>(&action)) return publish->peers;
  FAIL("nothing was published");
  return {};
}

TEST_CASE("ready agents receive updates over their connections", "[coordinator][round]") {
  RoundFixture fixture(test::round_job(2));
  const PeerId ada = RoundFixture::peer_of("ada"), bob = RoundFixture::peer_of("bob");
  fixture.join_all({"ada", "bob"});
  fixture.tell(RoundFixture::peer_of("cy"), RoundFixture::hello_of("cy", false));
  REQUIRE(fixture.machine().begun());
  fixture.vote("ada");
  fixture.vote("bob");
  REQUIRE(fixture.last<Update>("*") != nullptr);
  CHECK(peers_of_last_update(fixture) == std::vector<PeerId>{ada, bob});

  SECTION("but not over a closed connection") {
    fixture.step(PeerGone{bob});
    fixture.vote("bob");
    fixture.vote("ada");
    CHECK(peers_of_last_update(fixture) == std::vector<PeerId>{ada});
  }
  SECTION("and not after they were revoked") {
    fixture.step(AgentRevoked{"bob"});
    fixture.vote("ada");
    CHECK(peers_of_last_update(fixture) == std::vector<PeerId>{ada});
  }
}

}  // namespace round_publishing_test
}  // namespace signet
