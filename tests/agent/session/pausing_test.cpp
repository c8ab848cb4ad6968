#include "tests/agent/session/session_fixture.hpp"

namespace signet {

namespace {

using test::SessionFixture;

void allow(SessionFixture& fixture, Pace pace, const std::string& why = "") {
  fixture.step(AllowanceChanged{{pace, why}});
}

const char* const kHot = "too hot (82 C)";

}  // namespace

TEST_CASE("a paused agent answers each round at once and computes nothing", "[agent][session]") {
  SessionFixture fixture;
  allow(fixture, Pace::Paused, kHot);
  fixture.join();
  for (std::uint64_t round = 0; round < 5; ++round) {
    CHECK_FALSE(fixture.training.has_value());
    REQUIRE(fixture.votes.size() == round + 1);
    const Vote& vote = fixture.votes.back();
    CHECK(vote.round == RoundId{round});
    CHECK(vote.abstention == Abstention::Paused);
    CHECK(vote.reason == kHot);
    CHECK(vote.digest == fixture.other.at(round).digest());
    CHECK(fixture.vote_signs.back().empty());
    CHECK(fixture.session().status_line().find(std::string("abstained: ") + kHot) !=
          std::string::npos);
    fixture.update(round);
    CHECK(fixture.in_step());
  }
  CHECK(fixture.session().votes() == 0);
  CHECK(fixture.told_normalisations.size() == 1);  // for its model file
}

TEST_CASE("an agent that may train again votes in the round that it abstained from",
          "[agent][session]") {
  SessionFixture fixture;
  fixture.join_and_vote();
  allow(fixture, Pace::Paused, kHot);
  CHECK(fixture.sent.empty());  // this round has its vote
  fixture.update(0);
  CHECK(fixture.votes.back().abstention == Abstention::Paused);
  allow(fixture, Pace::Full);
  REQUIRE(fixture.training.has_value());
  CHECK(*fixture.training == RoundId{1});
  fixture.trained();
  CHECK(fixture.votes.back().round == RoundId{1});
  CHECK(fixture.votes.back().abstention == Abstention::None);
  CHECK(fixture.session().votes() == 2);
}

TEST_CASE("a gradient that is under way when a pause begins is voted with", "[agent][session]") {
  SessionFixture fixture;
  fixture.join();
  allow(fixture, Pace::Paused, kHot);
  CHECK(fixture.votes.empty());
  fixture.trained();
  REQUIRE(fixture.votes.size() == 1);
  CHECK(fixture.votes[0].abstention == Abstention::None);
  fixture.update(0);
  CHECK(fixture.votes.back().abstention == Abstention::Paused);
}

TEST_CASE("a new reason for a pause is sent at once", "[agent][session]") {
  SessionFixture fixture;
  allow(fixture, Pace::Paused, "on battery (20 %)");
  fixture.join();
  fixture.step(AllowanceChanged{{Pace::Paused, "too hot (85 C)", true}});
  REQUIRE(fixture.votes.size() == 2);
  CHECK(fixture.votes[0].hindrance == Hindrance::Other);
  CHECK(fixture.votes[1].hindrance == Hindrance::Heat);
  CHECK(fixture.votes[1].round == RoundId{0});
  CHECK(fixture.votes[1].reason == "too hot (85 C)");
}

TEST_CASE("a lost pause is sent again", "[agent][session]") {
  SessionFixture fixture;
  allow(fixture, Pace::Paused, kHot);
  fixture.join();
  fixture.now += fixture.job.round.heartbeat;
  fixture.beat(0, Activity::Idle, false);
  REQUIRE(fixture.votes.size() == 2);
  CHECK(fixture.votes[1].abstention == Abstention::Paused);
}

TEST_CASE("a slow agent rests three times as long as its gradient took", "[agent][session]") {
  SessionFixture fixture;
  allow(fixture, Pace::Slow, "under-voltage");
  fixture.join();
  for (std::uint64_t round = 0; round < 3; ++round) {
    REQUIRE(fixture.training.has_value());
    fixture.now += std::chrono::milliseconds(100);
    fixture.trained();
    CHECK(fixture.votes.back().abstention == Abstention::None);
    fixture.update(round);
    CHECK_FALSE(fixture.training.has_value());
    CHECK(fixture.votes.back().round == RoundId{round + 1});
    CHECK(fixture.votes.back().abstention == Abstention::Paused);
    CHECK(fixture.votes.back().reason == "slowed: under-voltage");
    CHECK(fixture.votes.back().hindrance == Hindrance::Rest);
    fixture.pass(std::chrono::milliseconds(299));
    CHECK_FALSE(fixture.training.has_value());
    fixture.pass(std::chrono::milliseconds(1));
  }
  CHECK(fixture.training.has_value());
}

TEST_CASE("an agent that is slow no more does not rest on", "[agent][session]") {
  SessionFixture fixture;
  allow(fixture, Pace::Slow, "under-voltage");
  fixture.join();
  fixture.now += std::chrono::seconds(1);
  fixture.trained();
  fixture.update(0);
  CHECK_FALSE(fixture.training.has_value());
  allow(fixture, Pace::Full);
  CHECK(fixture.training == RoundId{1});
}

TEST_CASE("a paused agent catches up and goes over with its run", "[agent][session]") {
  SessionFixture fixture;
  allow(fixture, Pace::Paused, kHot);
  fixture.join(40);
  REQUIRE(fixture.last_sent<CatchUpRequest>() != nullptr);
  fixture.snapshot(fixture.other, 40);
  CHECK(fixture.round() == 40);
  CHECK(fixture.votes.back().round == RoundId{40});
  CHECK(fixture.votes.back().abstention == Abstention::Paused);
  fixture.goodbye(GoodbyeReason::Finished, 40);
  REQUIRE(fixture.exit.has_value());
  CHECK(fixture.exit->ending == Ending::Finished);
}

TEST_CASE("the beginning and the end of a pause are logged once each", "[agent][session]") {
  SessionFixture fixture;
  std::vector<std::string> said;
  const auto note = [&] {
    for (const auto& action : fixture.actions)
      if (const auto* remark = std::get_if<Note>(&action)) said.push_back(remark->text);
  };
  fixture.join();
  for (const char* why : {"too hot (82 C)", "too hot (83 C)"}) {
    allow(fixture, Pace::Paused, why);
    note();
  }
  allow(fixture, Pace::Slow, "under-voltage");
  note();
  allow(fixture, Pace::Full);
  note();
  CHECK(said == std::vector<std::string>{"pauses: too hot (82 C)", "slowed: under-voltage",
                                         "training at full speed again"});
}

TEST_CASE("a pause and the end of the run interrupt the local steps", "[agent][session]") {
  SessionFixture fixture;
  fixture.join();
  allow(fixture, Pace::Slow, "warm");
  CHECK(fixture.session().wants_steps());
  allow(fixture, Pace::Paused, kHot);
  CHECK_FALSE(fixture.session().wants_steps());
  Contribution interrupted;
  interrupted.retry = true;
  fixture.training.reset();
  fixture.step(Trained{&interrupted});
  REQUIRE(fixture.votes.size() == 1);
  CHECK(fixture.votes.back().abstention == Abstention::Paused);

  allow(fixture, Pace::Full);
  CHECK(fixture.training == RoundId{0});
  CHECK(fixture.session().wants_steps());
  fixture.goodbye(GoodbyeReason::Finished, 3);
  CHECK_FALSE(fixture.session().wants_steps());
}

}  // namespace signet
