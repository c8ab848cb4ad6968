#include "tests/agent/session/session_fixture.hpp"

namespace signet {

namespace {

using test::kAgentRun;
using test::OtherSide;
using test::SessionFixture;

}  // namespace

TEST_CASE("a vote contains its round, its digest and its statistics", "[agent][session]") {
  SessionFixture fixture;
  fixture.join();
  for (std::uint64_t round = 0; round < 20; ++round) {
    REQUIRE(fixture.training.has_value());
    CHECK(*fixture.training == RoundId{round});
    fixture.trained();
    REQUIRE(fixture.votes.size() == round + 1);
    const Vote& vote = fixture.votes.back();
    CHECK(vote.run == kAgentRun);
    CHECK(vote.round == RoundId{round});
    CHECK(vote.digest == fixture.other.at(round).digest());
    CHECK(vote.local == 3);
    CHECK(vote.cross == 2);
    CHECK(vote.loss == 0.5F);
    CHECK(vote.samples == 16);
    CHECK(vote.abstention == Abstention::None);
    CHECK(fixture.vote_signs.back() ==
          to_bytes(test::random_signs(test::kAgentDimension, round).bytes()));
    fixture.update(round);
    CHECK(fixture.round() == round + 1);
    CHECK(fixture.in_step());
  }
  CHECK(fixture.session().votes() == 20);
  CHECK(fixture.session().resyncs() == 0);
  CHECK(fixture.told_normalisations.size() == 1);
}

TEST_CASE("a gradient that is not finite is an abstention with its reason", "[agent][session]") {
  SessionFixture fixture;
  fixture.join();
  fixture.trained(false);
  REQUIRE(fixture.votes.size() == 1);
  CHECK(fixture.votes[0].abstention == Abstention::NotFinite);
  CHECK(fixture.votes[0].reason == "loss or gradient is not finite");
  CHECK(fixture.votes[0].digest == fixture.other.at(0).digest());
  CHECK(fixture.vote_signs[0].empty());
  CHECK(fixture.warned("abstains from round 0: loss or gradient is not finite"));
  fixture.update(0);
  fixture.trained();
  CHECK(fixture.votes[1].abstention == Abstention::None);
}

TEST_CASE("gradients that are never finite are logged rarely", "[agent][session]") {
  SessionFixture fixture;
  fixture.join();
  for (std::uint64_t round = 0; round < 1000; ++round) {
    fixture.trained(false);
    fixture.update(round);
  }
  CHECK(fixture.warned(
      "abstains from round 511: loss or gradient is not finite (512 times in a row)"));
  CHECK(fixture.warnings.size() == 10);
}

TEST_CASE("a board that meets the deadline but is not awaited shows that with one late vote",
          "[agent][session]") {
  SessionFixture fixture;
  fixture.join();
  for (std::uint64_t round = 0; round < 5; ++round) {
    fixture.update(round);
    fixture.pass(std::chrono::milliseconds(100));
    fixture.trained();
  }
  REQUIRE(fixture.votes.size() == 1);
  CHECK(fixture.votes[0].round == RoundId{0});
}

TEST_CASE("a gradient that takes longer than the deadline gives no late vote", "[agent][session]") {
  SessionFixture fixture;
  fixture.join();
  fixture.update(0);
  fixture.update(1);
  CHECK(fixture.round() == 0);
  fixture.pass(std::chrono::seconds(2));
  fixture.trained();
  CHECK(fixture.votes.empty());
  CHECK(fixture.round() == 2);
  CHECK(fixture.in_step());
  REQUIRE(fixture.training.has_value());
  CHECK(*fixture.training == RoundId{2});
  fixture.trained();
  CHECK(fixture.votes.size() == 1);
  CHECK(fixture.votes[0].round == RoundId{2});
}

TEST_CASE("updates are applied once each, in order, however they arrive", "[agent][session]") {
  SessionFixture fixture;
  fixture.join_and_vote();
  fixture.update(2);
  CHECK(fixture.round() == 0);
  // There is a gap: what is missing is asked for.
  const auto* request = fixture.last_sent<CatchUpRequest>();
  REQUIRE(request != nullptr);
  CHECK(request->run == kAgentRun);
  CHECK(request->has_replica);
  CHECK(request->next_round == RoundId{0});
  CHECK(request->digest == fixture.other.at(0).digest());
  CHECK(request->chunk == 0);
  fixture.update(1);
  CHECK(fixture.sent.empty());  // asked already
  fixture.update(2);
  fixture.update(0);
  CHECK(fixture.round() == 3);
  CHECK(fixture.in_step());
  REQUIRE(fixture.training.has_value());
  fixture.trained();
  for (const std::uint64_t old : {0U, 1U, 2U}) fixture.update(old);
  CHECK(fixture.round() == 3);
  CHECK(fixture.in_step());
  CHECK_FALSE(fixture.training.has_value());
  CHECK(fixture.session().resyncs() == 0);
  CHECK(fixture.votes.size() == 2);
}

TEST_CASE("any order of a few updates leads to the same replica", "[agent][session]") {
  for (std::uint64_t seed = 0; seed < 200; ++seed) {
    Rng rng(seed);
    SessionFixture fixture;
    fixture.join_and_vote();
    std::vector<std::uint64_t> order;
    for (std::uint64_t round = 0; round < 12; ++round)
      for (std::uint64_t copies = 1 + rng.below(2); copies > 0; --copies) order.push_back(round);
    for (std::size_t i = order.size(); i > 1; --i) std::swap(order[i - 1], order[rng.below(i)]);
    for (const std::uint64_t round : order) {
      fixture.update(round);
      CHECK(fixture.in_step());
      if (fixture.training && rng.below(2) == 0) fixture.trained();
    }
    if (fixture.training) fixture.trained();
    CHECK(fixture.round() == 12);
    CHECK(fixture.in_step());
    CHECK(fixture.session().resyncs() == 0);
  }
}

TEST_CASE("messages of another run or another size change nothing", "[agent][session]") {
  SessionFixture fixture;
  fixture.join_and_vote();
  const SignVector signs(test::kAgentDimension);
  fixture.hear(Update{RunId{1}, RoundId{0}, 1, 0, 0, 1, signs.bytes(), {}});
  CHECK(fixture.actions.empty());
  fixture.hear(Heartbeat{RunId{1}, RoundId{9}, Activity::Idle, true});
  CHECK(fixture.actions.empty());
  fixture.hear(Goodbye{RunId{1}, GoodbyeReason::Stopped, "", RoundId{0}, 0, 0, 0});
  CHECK(fixture.actions.empty());
  const SignVector many(1000);
  fixture.hear(Update{kAgentRun, RoundId{0}, 1, 0, 0, 1, many.bytes(), {}});
  CHECK(fixture.warned("unusable update"));
  CHECK(fixture.round() == 0);
  // The real one is still welcome.
  fixture.update(0);
  CHECK(fixture.round() == 1);
  CHECK(fixture.in_step());
  // What only an agent says is not obeyed.
  for (const Message& message : {Message{Hello{}}, Message{Vote{}},
                                 Message{CatchUpRequest{kAgentRun, true, {}, 0, {}, 0}}}) {
    Message told = message;
    if (auto* vote = std::get_if<Vote>(&told)) vote->signs = signs.bytes();
    fixture.hear(told);
    CHECK(fixture.sent.empty());
  }
}

TEST_CASE("a lost vote is sent again, the same bits, and not too often", "[agent][session]") {
  SessionFixture fixture;
  fixture.join_and_vote();
  const Duration heartbeat = fixture.job.round.heartbeat;
  fixture.now += heartbeat / 2;
  fixture.beat(0, Activity::Idle, false);  // this answer was under way when the vote was sent
  CHECK(fixture.votes.size() == 1);
  fixture.now += Duration(1);
  fixture.beat(0, Activity::Idle, false);
  REQUIRE(fixture.votes.size() == 2);
  CHECK(fixture.votes[1].round == RoundId{0});
  CHECK(fixture.vote_signs[1] == fixture.vote_signs[0]);
  fixture.beat(0, Activity::Idle, false);
  CHECK(fixture.votes.size() == 2);
  fixture.now += heartbeat;
  fixture.beat(0, Activity::Idle, true);
  CHECK(fixture.votes.size() == 2);
  CHECK_FALSE(fixture.training.has_value());
}

TEST_CASE("a lost update is requested when a heartbeat reports its round", "[agent][session]") {
  SessionFixture fixture;
  fixture.join_and_vote();
  fixture.beat(1, Activity::Idle, false);
  const auto* request = fixture.last_sent<CatchUpRequest>();
  REQUIRE(request != nullptr);
  CHECK(request->next_round == RoundId{0});
  fixture.update(0);
  CHECK(fixture.round() == 1);
  REQUIRE(fixture.training.has_value());
  fixture.trained();
  CHECK(fixture.votes.back().round == RoundId{1});
}

TEST_CASE("a late vote is answered by catching up", "[agent][session]") {
  SessionFixture fixture;
  fixture.join_and_vote();
  fixture.refuse(RefusalReason::LateVote, 3);
  REQUIRE(fixture.last_sent<CatchUpRequest>() != nullptr);
  for (const std::uint64_t round : {0U, 1U, 2U}) fixture.update(round);
  CHECK(fixture.round() == 3);
  REQUIRE(fixture.training.has_value());
}

TEST_CASE("refusals without new information have no effect", "[agent][session]") {
  SessionFixture fixture;
  fixture.join_and_vote();
  fixture.refuse(RefusalReason::RepeatedVote);
  CHECK(fixture.actions.empty());
  fixture.refuse(RefusalReason::NotBegun);
  CHECK(fixture.actions.empty());
  fixture.refuse(RefusalReason::Malformed);
  CHECK(fixture.sent.empty());
  CHECK_FALSE(fixture.exit.has_value());
}

TEST_CASE("a vote that is too early for the coordinator causes the agent to rejoin",
          "[agent][session]") {
  SessionFixture fixture;
  fixture.join_and_vote(5);
  fixture.refuse(RefusalReason::EarlyVote, 2);
  CHECK(fixture.reconnects == 1);
  REQUIRE(fixture.last_sent<Hello>() != nullptr);
  CHECK(fixture.last_sent<Hello>()->next_round == RoundId{5});
}

TEST_CASE("a replica that does not match an update is replaced by a snapshot", "[agent][session]") {
  SessionFixture fixture;
  fixture.join_and_vote(4);
  fixture.update_of(fixture.other, 4, /*digest_flip=*/1);
  CHECK(fixture.session().resyncs() == 1);
  CHECK(fixture.session().replica_is_wrong());
  CHECK(fixture.warned("differs at round 4"));
  const auto* request = fixture.last_sent<CatchUpRequest>();
  REQUIRE(request != nullptr);
  CHECK_FALSE(request->has_replica);
  CHECK_FALSE(fixture.training.has_value());  // nothing is computed at parameters that are wrong
  fixture.update(5);
  fixture.snapshot(fixture.other, 5);
  CHECK(fixture.round() == 6);  // the update that came meanwhile was kept
  CHECK(fixture.in_step());
  CHECK_FALSE(fixture.session().replica_is_wrong());
  fixture.trained();
  CHECK(fixture.votes.back().round == RoundId{6});
  CHECK(fixture.session().resyncs() == 1);
}

TEST_CASE("an agent whose vote was made at wrong parameters votes again in the same round",
          "[agent][session]") {
  // Its replica went wrong and nothing noticed (bad memory, or rounds that a power cut took back).
  SessionFixture fixture;
  OtherSide truth(2);
  fixture.join_and_vote(4);
  fixture.refuse(RefusalReason::WrongDigest, 4);
  CHECK(fixture.session().resyncs() == 1);
  const auto* request = fixture.last_sent<CatchUpRequest>();
  REQUIRE(request != nullptr);
  CHECK_FALSE(request->has_replica);
  fixture.snapshot(truth, 4);
  REQUIRE(fixture.training.has_value());
  CHECK(*fixture.training == RoundId{4});
  const std::size_t before = fixture.votes.size();
  fixture.trained();
  REQUIRE(fixture.votes.size() == before + 1);
  CHECK(fixture.votes.back().round == RoundId{4});
  CHECK(fixture.votes.back().digest == truth.at(4).digest());
}

TEST_CASE("in a run that begins with a given model an agent fetches it before its first gradient",
          "[agent][session]") {
  SessionFixture fixture;
  const Replica given(std::vector<float>(test::kAgentDimension, 0.5F), RoundId{0});
  fixture.step(TimePassed{});
  fixture.welcome(0, false);
  fixture.load();
  Welcome welcome;
  welcome.run = fixture.run;
  welcome.job = fixture.job_text;
  welcome.begun = true;
  welcome.normalisation = fixture.normalisation;
  SECTION("it is another one than that of the seed") {
    welcome.digest = given.digest();
    fixture.hear(welcome);
    CHECK_FALSE(fixture.training);
    const auto* request = fixture.last_sent<CatchUpRequest>();
    REQUIRE(request != nullptr);
    CHECK_FALSE(request->has_replica);
    fixture.hear(SnapshotChunk{fixture.run, RoundId{0}, given.digest(), 0, 1,
                               std::as_bytes(given.parameters())});
    CHECK(fixture.training == RoundId{0});
    CHECK(fixture.session().replica()->digest() == given.digest());
    // It did not differ by a fault.
    CHECK(fixture.session().resyncs() == 0);
    CHECK(fixture.warnings.empty());
  }
  SECTION("it happens to be the same") {
    welcome.digest = fixture.other.at(0).digest();
    fixture.hear(welcome);
    CHECK(fixture.training == RoundId{0});
  }
}

TEST_CASE("a refusal of wrong parameters while training is acted on afterwards",
          "[agent][session]") {
  SessionFixture fixture;
  fixture.join_and_vote(3);
  fixture.update(3);
  REQUIRE(fixture.training.has_value());
  fixture.refuse(RefusalReason::WrongDigest, 4);
  CHECK(fixture.last_sent<CatchUpRequest>() == nullptr);
  const std::size_t before = fixture.votes.size();
  fixture.trained();
  CHECK(fixture.votes.size() == before);
  REQUIRE(fixture.last_sent<CatchUpRequest>() != nullptr);
  fixture.snapshot(fixture.other, 4);
  REQUIRE(fixture.training.has_value());
  fixture.trained();
  CHECK(fixture.votes.size() == before + 1);
}

TEST_CASE("a board that is busy for a hundred rounds keeps a bounded number of updates",
          "[agent][session]") {
  SessionFixture fixture;
  fixture.join();
  for (std::uint64_t round = 0; round < 100; ++round) fixture.update(round);
  CHECK(fixture.round() == 0);
  fixture.trained();
  // The furthest are given up: they can be asked for again.
  CHECK(fixture.round() == PendingUpdates::kMax);
  CHECK(fixture.in_step());
  const auto* request = fixture.last_sent<CatchUpRequest>();
  REQUIRE(request != nullptr);
  CHECK(request->next_round == RoundId{PendingUpdates::kMax});
}

TEST_CASE("a gradient is computed with the last terms that the coordinator has said",
          "[agent][session]") {
  SessionFixture fixture;
  fixture.join();
  const auto terms_of_training = [&] {
    for (const AgentAction& action : fixture.actions)
      if (const auto* train = std::get_if<Train>(&action)) {
        CHECK(train->agent == AgentId{3});
        return train->terms;
      }
    FAIL("no training begins");
    return VoteTerms{};
  };
  CHECK(terms_of_training() == VoteTerms{});
  fixture.trained();
  const auto update = [&](std::uint64_t round, const VoteTerms& terms) {
    const SignVector signs = fixture.other.signs_of(round), ties = fixture.other.ties_of(round);
    fixture.hear(Update{fixture.run, RoundId{round}, test::kAgentRate,
                        fixture.other.at(round).digest(), 2000, 3, signs.bytes(),
                        ties.empty() ? ByteView{} : ties.bytes(), false, terms});
  };
  const VoteTerms terms{.compare = true, .weight_decay = 0.01F};
  update(0, terms);
  CHECK(terms_of_training() == terms);
  fixture.trained();
  // A restarted coordinator repeats earlier updates without them.
  update(1, {});
  CHECK(terms_of_training() == terms);
}

}  // namespace signet
