#include "tests/agent/session/session_fixture.hpp"

namespace signet {

namespace {

using test::kAgentRun;
using test::OtherSide;
using test::SessionFixture;

}  // namespace

TEST_CASE("at the end an agent reports its final digest and whether it is equal",
          "[agent][session]") {
  for (const bool equal : {true, false}) {
    SessionFixture fixture;
    fixture.join_and_vote(3);
    fixture.update(3);
    fixture.trained();
    fixture.session().set_traffic(123, 456);
    OtherSide another(2);
    const std::uint64_t digest = (equal ? fixture.other : another).at(4).digest();
    fixture.hear(
        Goodbye{kAgentRun, GoodbyeReason::Finished, "4 rounds done", RoundId{4}, digest, 0, 0});
    if (!equal) fixture.snapshot(fixture.other, 4);  // The coordinator has nothing better either.
    const auto* goodbye = fixture.last_sent<Goodbye>();
    REQUIRE(goodbye != nullptr);
    CHECK(goodbye->run == kAgentRun);
    CHECK(goodbye->reason == GoodbyeReason::Finished);
    CHECK(goodbye->round == RoundId{4});
    CHECK(goodbye->digest == fixture.other.at(4).digest());
    CHECK(goodbye->bytes_sent == 123);
    CHECK(goodbye->bytes_received == 456);
    REQUIRE(fixture.exit.has_value());
    CHECK(fixture.exit->ending == Ending::Finished);
    CHECK((fixture.exit->text.find("NOT equal") == std::string::npos) == equal);
    CHECK(fixture.exit->text.find("4 rounds done") != std::string::npos);
  }
}

TEST_CASE("an agent that missed the last updates receives them before its goodbye",
          "[agent][session]") {
  SessionFixture fixture;
  fixture.join_and_vote(3);
  fixture.goodbye(GoodbyeReason::Finished, 5);
  CHECK_FALSE(fixture.exit.has_value());
  REQUIRE(fixture.last_sent<CatchUpRequest>() != nullptr);
  fixture.update(3);
  CHECK_FALSE(fixture.training.has_value());
  CHECK_FALSE(fixture.exit.has_value());
  fixture.update(4);
  REQUIRE(fixture.exit.has_value());
  REQUIRE(fixture.last_sent<Goodbye>() != nullptr);
  CHECK(fixture.last_sent<Goodbye>()->digest == fixture.other.at(5).digest());
}

TEST_CASE("an agent does not leave at a snapshot that comes again, before the last round",
          "[agent][session]") {
  SessionFixture fixture;
  fixture.join(40);
  fixture.snapshot(fixture.other, 30);
  REQUIRE(fixture.session().replica()->next_round() == RoundId{30});
  fixture.goodbye(GoodbyeReason::Finished, 40);
  // It was asked for twice, as the first answer was late.
  fixture.snapshot(fixture.other, 30);
  CHECK_FALSE(fixture.exit.has_value());
  for (std::uint64_t round = 30; round < 40; ++round) fixture.update(round);
  REQUIRE(fixture.exit.has_value());
  REQUIRE(fixture.last_sent<Goodbye>() != nullptr);
  CHECK(fixture.last_sent<Goodbye>()->digest == fixture.other.at(40).digest());
}

TEST_CASE("the end does not wait for an unnecessary gradient", "[agent][session]") {
  SessionFixture final;
  final.join_and_vote(3);
  final.update(3);
  REQUIRE(final.training.has_value());
  final.goodbye(GoodbyeReason::Finished, 4);
  REQUIRE(final.exit.has_value());
  CHECK(final.votes.size() == 4);

  // But an update that is missing is applied after it only: a thread reads the replica.
  SessionFixture behind;
  behind.join_and_vote(3);
  behind.update(3);
  behind.update(4);
  behind.goodbye(GoodbyeReason::Finished, 5);
  CHECK_FALSE(behind.exit.has_value());
  behind.trained();
  REQUIRE(behind.exit.has_value());
  REQUIRE(behind.last_sent<Goodbye>() != nullptr);
  CHECK(behind.last_sent<Goodbye>()->digest == behind.other.at(5).digest());
}

TEST_CASE("a replica that is wrong at the end is mended first", "[agent][session]") {
  SessionFixture fixture;
  fixture.join_and_vote(3);
  fixture.update_of(fixture.other, 3, 1);
  REQUIRE(fixture.session().replica_is_wrong());
  fixture.goodbye(GoodbyeReason::Finished, 4);
  CHECK_FALSE(fixture.exit.has_value());
  fixture.snapshot(fixture.other, 4);
  REQUIRE(fixture.exit.has_value());
  CHECK(fixture.exit->text.find("NOT equal") == std::string::npos);
}

TEST_CASE("a replica with rounds that the coordinator lost and repeated is not the final one",
          "[agent][session]") {
  for (const bool training : {false, true}) {
    SessionFixture fixture;
    fixture.join_and_vote(3);
    fixture.update(3);
    if (!training) fixture.trained();
    OtherSide anew(2);
    fixture.hear(Goodbye{kAgentRun, GoodbyeReason::Finished, "4 rounds done", RoundId{4},
                         anew.at(4).digest(), 0, 0});
    CHECK_FALSE(fixture.exit.has_value());
    if (training) fixture.trained();
    REQUIRE(fixture.last_sent<CatchUpRequest>() != nullptr);
    fixture.snapshot(anew, 4);
    REQUIRE(fixture.exit.has_value());
    CHECK(fixture.exit->text.find("NOT equal") == std::string::npos);
    CHECK(fixture.last_sent<Goodbye>()->digest == anew.at(4).digest());
  }
}

TEST_CASE("a run that was over before an agent took part ends it too", "[agent][session]") {
  SessionFixture fixture;
  fixture.step(TimePassed{});
  fixture.welcome(0, false);
  fixture.goodbye(GoodbyeReason::Finished, 9);
  CHECK_FALSE(fixture.exit.has_value());  // its data are being loaded: it will be told again
  fixture.load();
  fixture.goodbye(GoodbyeReason::Finished, 9);
  REQUIRE(fixture.exit.has_value());
  CHECK(fixture.exit->ending == Ending::Finished);
  // The coordinator does not wait for it.
  CHECK(fixture.last_sent<Goodbye>() != nullptr);
}

TEST_CASE("a run that is over is left before any data are loaded", "[agent][session]") {
  SessionFixture fixture;
  fixture.step(TimePassed{});
  fixture.goodbye(GoodbyeReason::Finished, 9);
  REQUIRE(fixture.exit.has_value());
  CHECK(fixture.exit->ending == Ending::Finished);
  CHECK(fixture.loads == 0);
}

TEST_CASE("an agent joins again when the coordinator is stopped", "[agent][session]") {
  SessionFixture fixture;
  fixture.join_and_vote(3);
  fixture.goodbye(GoodbyeReason::Stopped, 3);
  CHECK_FALSE(fixture.exit.has_value());
  CHECK(fixture.reconnects == 1);
  REQUIRE(fixture.last_sent<Hello>() != nullptr);
  CHECK(fixture.last_sent<Hello>()->next_round == RoundId{3});
  fixture.goodbye(GoodbyeReason::Stopped, 3);  // once is enough
  CHECK(fixture.reconnects == 1);
}

TEST_CASE("an agent rejoins a run that continues after its end", "[agent][session]") {
  // The coordinator said goodbye while this agent was behind, and was gone before it could catch
  // up. Then it was started again with more rounds.
  SessionFixture fixture;
  fixture.join_and_vote(3);
  fixture.goodbye(GoodbyeReason::Finished, 5);
  fixture.pass(fixture.job.round.silence);
  REQUIRE(fixture.reconnects == 1);
  fixture.welcome(5);
  fixture.welcome(5);
  fixture.update(3);
  fixture.update(4);
  CHECK_FALSE(fixture.exit.has_value());
  REQUIRE(fixture.training.has_value());
  CHECK(*fixture.training == RoundId{5});
  // Its end is told anew.
  fixture.trained();
  fixture.goodbye(GoodbyeReason::Finished, 5);
  CHECK(fixture.exit.has_value());
}

}  // namespace signet
