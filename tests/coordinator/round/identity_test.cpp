// Agents whose keys say who they are.
#include "tests/coordinator/round/round_fixture.hpp"

namespace signet {

namespace {

using test::RoundFixture;

/// What the transport gives the machine of a peer whose key stands for `name`.
PeerMessage proven(const PeerId& peer, Message message, const std::string& name) {
  return {peer, std::move(message), name};
}

void join_by_key(RoundFixture& fixture, const PeerId& peer, const std::string& name) {
  fixture.step(proven(peer, RoundFixture::hello_of("", false), name));
  fixture.step(proven(peer, RoundFixture::hello_of("", true), name));
}

}  // namespace

TEST_CASE("the key determines the name of an agent, which the welcome contains",
          "[coordinator][round][identity]") {
  RoundFixture fixture;
  fixture.step(proven("p1", RoundFixture::hello_of("", false), "ada"));
  REQUIRE(fixture.last<Welcome>("p1") != nullptr);
  CHECK(fixture.last<Welcome>("p1")->name == "ada");
  CHECK(fixture.member("ada").peer() == "p1");
  fixture.step(proven("p2", RoundFixture::hello_of("bob", false), "bob"));
  CHECK(fixture.last<Welcome>("p2")->name == "bob");
  // Without keys the coordinator has no say in it.
  fixture.tell("p3", RoundFixture::hello_of("cid", false));
  CHECK(fixture.last<Welcome>("p3")->name.empty());
}

TEST_CASE("an agent that calls itself otherwise than its key is refused with both names",
          "[coordinator][round][identity]") {
  RoundFixture fixture;
  join_by_key(fixture, "p1", "ada");
  fixture.step(proven("p2", RoundFixture::hello_of("ada", true), "mallory"));
  const auto* refusal = fixture.last<Refuse>("p2");
  REQUIRE(refusal != nullptr);
  CHECK(refusal->reason == RefusalReason::NameMismatch);
  CHECK(refusal->text.find("'mallory'") != std::string::npos);
  CHECK(refusal->text.find("'ada'") != std::string::npos);
  CHECK(fixture.member("ada").peer() == "p1");
  CHECK(fixture.machine().roster().members().size() == 1);
}

TEST_CASE("a returning key replaces its old session at once", "[coordinator][round][identity]") {
  RoundFixture fixture(test::round_job(1));
  join_by_key(fixture, "p1", "ada");
  join_by_key(fixture, "p2", "ada");
  CHECK(fixture.member("ada").peer() == "p2");
  CHECK(fixture.machine().roster().live_count() == 1);
  fixture.step(proven("p1", Heartbeat{test::kRoundRun, fixture.open()}, "ada"));
  REQUIRE(fixture.last<Refuse>("p1") != nullptr);
  CHECK(fixture.last<Refuse>("p1")->reason == RefusalReason::UnknownPeer);
}

TEST_CASE("two boards with one key are named on both sides, and one of them votes on",
          "[coordinator][round][identity]") {
  RoundFixture fixture(test::round_job(1));
  const auto hello = [&fixture](const PeerId& peer) {
    fixture.step(proven(peer, RoundFixture::hello_of("", true), "ada"));
  };
  for (const char* peer : {"p1", "p2", "p1", "p2"}) hello(peer);
  CHECK_FALSE(fixture.member("ada").returns.is_shared(fixture.now));
  CHECK(fixture.last<Refuse>("p2") == nullptr);
  hello("p1");
  REQUIRE(fixture.last<Refuse>("p1") != nullptr);
  CHECK(fixture.last<Refuse>("p1")->reason == RefusalReason::NameTaken);
  CHECK(fixture.last<Refuse>("p1")->text.find("another board uses the key of 'ada'") !=
        std::string::npos);
  CHECK(fixture.last<Refuse>("p1")->text.find("signet token") != std::string::npos);
  CHECK(fixture.warned("two boards use the key of agent ada"));
  CHECK(fixture.member("ada").returns.is_shared(fixture.now));
  CHECK(fixture.member("ada").peer() == "p2");
  // The other one has its turn when this one is gone.
  fixture.pass(fixture.job().round.heartbeat * 3);
  hello("p1");
  CHECK(fixture.member("ada").peer() == "p1");
  fixture.now += std::chrono::minutes(6);
  CHECK_FALSE(fixture.member("ada").returns.is_shared(fixture.now));
}

TEST_CASE("a board that reconnects repeatedly counts once", "[coordinator][round][identity]") {
  RoundFixture fixture(test::round_job(1));
  for (int i = 0; i < 20; ++i) join_by_key(fixture, "p" + std::to_string(i), "ada");
  CHECK_FALSE(fixture.member("ada").returns.is_shared(fixture.now));
  CHECK(fixture.member("ada").peer() == "p19");
}

TEST_CASE("one key votes once in a round, over however many connections",
          "[coordinator][round][identity]") {
  RoundFixture fixture(test::round_job(2));
  join_by_key(fixture, "p1", "ada");
  join_by_key(fixture, "b1", "bob");
  const SignVector signs = test::random_signs(test::kRoundDimension, 1);
  fixture.step(proven("p1", fixture.vote_of(signs), "ada"));
  CHECK(fixture.member("ada").statistics.votes() == 1);
  join_by_key(fixture, "p2", "ada");
  fixture.step(proven("p2", fixture.vote_of(signs), "ada"));
  REQUIRE(fixture.last<Refuse>("p2") != nullptr);
  CHECK(fixture.last<Refuse>("p2")->reason == RefusalReason::RepeatedVote);
  CHECK(fixture.member("ada").statistics.votes() == 1);
}

TEST_CASE("messages of another key over an agent's old connection are not the agent's",
          "[coordinator][round][identity]") {
  RoundFixture fixture(test::round_job(2));
  join_by_key(fixture, "p1", "ada");
  join_by_key(fixture, "b1", "bob");
  const SignVector signs = test::random_signs(test::kRoundDimension, 1);
  const Instant heard = fixture.member("ada").last_heard();
  fixture.now += std::chrono::seconds(1);
  fixture.step(proven("p1", fixture.vote_of(signs), "bob"));
  REQUIRE(fixture.last<Refuse>("p1") != nullptr);
  CHECK(fixture.last<Refuse>("p1")->reason == RefusalReason::UnknownPeer);
  CHECK(fixture.member("ada").statistics.votes() == 0);
  CHECK(fixture.member("ada").last_heard() == heard);
  fixture.step(
      proven("p1", Goodbye{test::kRoundRun, GoodbyeReason::Stopped, "", {}, 0, 0, 0}, "bob"));
  CHECK(fixture.member("ada").live());
  fixture.step(proven("p1", fixture.vote_of(signs), "ada"));
  CHECK(fixture.member("ada").statistics.votes() == 1);
}

TEST_CASE("a revoked agent leaves, and the round continues without it",
          "[coordinator][round][identity]") {
  RoundFixture fixture(test::round_job(2));
  join_by_key(fixture, "a1", "ada");
  join_by_key(fixture, "b1", "bob");
  const SignVector signs = test::random_signs(test::kRoundDimension, 1);
  fixture.step(proven("a1", fixture.vote_of(signs), "ada"));
  const RoundId open = fixture.open();
  fixture.step(AgentRevoked{"bob"});
  CHECK_FALSE(fixture.member("bob").live());
  CHECK(fixture.open() == open.next());
  fixture.step(AgentRevoked{"bob"});
  fixture.step(AgentRevoked{"nobody"});
  CHECK(fixture.open() == open.next());
}

TEST_CASE("a restarted run does not wait for an agent that is revoked",
          "[coordinator][round][identity]") {
  RoundFixture fixture(test::round_job(2), test::restarted_state(3, {"ada", "bob"}));
  join_by_key(fixture, "a1", "ada");
  const SignVector signs = test::random_signs(test::kRoundDimension, 1);
  fixture.step(proven("a1", fixture.vote_of(signs), "ada"));
  CHECK(fixture.open() == RoundId{3});
  fixture.step(AgentRevoked{"bob"});
  CHECK(fixture.open() == RoundId{4});
}

TEST_CASE("a renamed agent keeps its state, and does not vote twice",
          "[coordinator][round][identity]") {
  RoundFixture fixture(test::round_job(2));
  join_by_key(fixture, "a1", "ada");
  join_by_key(fixture, "b1", "bob");
  const SignVector signs = test::random_signs(test::kRoundDimension, 1);
  fixture.step(proven("a1", fixture.vote_of(signs), "ada"));
  fixture.step(AgentRenamed{"ada", "cid"});
  CHECK(fixture.count<RenameSavedAgent>() == 1);
  CHECK(fixture.member("cid").statistics.votes() == 1);
  CHECK_FALSE(fixture.machine().roster().members().contains("ada"));
  fixture.step(proven("a1", fixture.vote_of(signs), "cid"));
  REQUIRE(fixture.last<Refuse>("a1") != nullptr);
  CHECK(fixture.last<Refuse>("a1")->reason == RefusalReason::RepeatedVote);
  const RoundId open = fixture.open();
  fixture.step(proven("b1", fixture.vote_of(signs), "bob"));
  CHECK(fixture.open() == open.next());
  fixture.step(AgentRenamed{"nobody", "x"});
  CHECK(fixture.machine().roster().members().size() == 2);
}

TEST_CASE("a restarted run does not wait for a name that a renamed agent has taken",
          "[coordinator][round][identity]") {
  RoundFixture fixture(test::round_job(1), test::restarted_state(3, {"ada", "kichten"}));
  join_by_key(fixture, "a1", "kichten");
  fixture.step(AgentRenamed{"kichten", "ada"});
  const SignVector signs = test::random_signs(test::kRoundDimension, 1);
  fixture.step(proven("a1", fixture.vote_of(signs), "ada"));
  CHECK(fixture.open() == RoundId{4});
}

}  // namespace signet
