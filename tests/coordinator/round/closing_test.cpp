#include <algorithm>
#include <cmath>
#include <map>

#include "tests/coordinator/round/round_fixture.hpp"

namespace signet {

namespace {

using std::chrono::milliseconds;
using test::RoundFixture;

constexpr Duration kTick = Duration(1);

/// All three have voted once, each 100 ms after the round was opened: deadlines are at the minimum.
RoundFixture quick_fixture(Job job = test::round_job()) {
  RoundFixture fixture(std::move(job));
  fixture.join_all({"ada", "bob", "cid"});
  fixture.now += milliseconds(100);
  for (const char* name : {"ada", "bob", "cid"}) fixture.vote(name);
  REQUIRE(fixture.open() == RoundId{1});
  return fixture;
}

}  // namespace

TEST_CASE("a round closes at the vote of the last agent that is awaited", "[coordinator][round]") {
  RoundFixture fixture(test::round_job());
  fixture.join_all({"ada", "bob", "cid"});
  fixture.vote("cid");
  fixture.vote("ada");
  CHECK(fixture.open() == RoundId{0});
  fixture.vote("bob");
  CHECK(fixture.open() == RoundId{1});
  CHECK(fixture.reports.at(0).voters == 3);
}

TEST_CASE(
    "an agent with invalid messages does not delay a round, and is awaited after a valid vote",
    "[coordinator][round]") {
  for (const bool garbage : {false, true}) {
    RoundFixture fixture;
    fixture.join_all({"ada", "bob", "cid"});
    fixture.vote("ada");
    fixture.vote("bob");
    CHECK(fixture.saved.empty());
    if (garbage) {
      fixture.step(PeerGarbage{RoundFixture::peer_of("cid"), "noise"});
    } else {
      const Bytes few(1);
      Vote vote = fixture.vote_of(SignVector());
      vote.signs = few;
      fixture.tell(RoundFixture::peer_of("cid"), vote);
    }
    REQUIRE(fixture.saved.size() == 1);
    CHECK(fixture.saved[0]->voters == 2);

    fixture.vote("cid");
    fixture.vote("ada");
    fixture.vote("bob");
    REQUIRE(fixture.saved.size() == 2);
    CHECK(fixture.saved[1]->voters == 3);
    fixture.vote("ada");
    fixture.vote("bob");
    CHECK(fixture.saved.size() == 2);
    fixture.vote("cid");
    CHECK(fixture.saved.size() == 3);
  }
}

TEST_CASE("a round without an awaited agent closes at its deadline and not earlier",
          "[coordinator][round]") {
  RoundFixture fixture = quick_fixture();
  const Instant opened = fixture.now;
  fixture.vote("ada");
  fixture.vote("bob");
  fixture.pass(opened + fixture.job().round.deadline_min - kTick - fixture.now);
  CHECK(fixture.open() == RoundId{1});
  fixture.pass(kTick);
  REQUIRE(fixture.open() == RoundId{2});
  CHECK(fixture.reports.back().voters == 2);
  CHECK_FALSE(fixture.member("cid").awaited());
  CHECK(fixture.member("cid").live());

  // Nobody waits for it in the next round.
  fixture.vote("ada");
  fixture.vote("bob");
  CHECK(fixture.open() == RoundId{3});
  // A vote in time is counted, and from then on it is awaited again.
  fixture.vote("cid");
  CHECK(fixture.member("cid").awaited());
  fixture.vote("ada");
  fixture.vote("bob");
  REQUIRE(fixture.open() == RoundId{4});
  CHECK(fixture.reports.back().voters == 3);
  fixture.vote("ada");
  fixture.vote("bob");
  CHECK(fixture.open() == RoundId{4});
}

TEST_CASE("an agent that is late by less than a deadline is awaited, a later one is not",
          "[coordinator][round]") {
  for (const bool slightly : {true, false}) {
    INFO(slightly);
    RoundFixture fixture = quick_fixture();
    const Instant opened = fixture.now;
    Vote late = fixture.vote_of(SignVector());
    const SignVector signs = test::random_signs(test::kRoundDimension, 5);
    late.signs = signs.bytes();
    fixture.vote("ada");
    fixture.vote("bob");
    fixture.pass(fixture.job().round.deadline_min);  // closes without cid
    REQUIRE(fixture.open() == RoundId{2});
    fixture.vote("ada");
    fixture.vote("bob");
    REQUIRE(fixture.open() == RoundId{3});
    // Late for round 1, which was opened a deadline ago; a vote of round 2 is late by nothing yet.
    if (slightly) late.round = RoundId{2};
    fixture.tell(RoundFixture::peer_of("cid"), late);
    REQUIRE(fixture.last_to<Refuse>("cid") != nullptr);
    CHECK(fixture.last_to<Refuse>("cid")->reason == RefusalReason::LateVote);
    CHECK(fixture.member("cid").awaited() == slightly);
    CHECK(fixture.member("cid").statistics.late() == 1);
    CHECK(fixture.now >= opened + fixture.job().round.deadline_min);
  }
}

TEST_CASE("an agent within the deadline is awaited again, however fast the others are",
          "[coordinator][round]") {
  Job job = test::round_job();
  job.stop.rounds = 1000;
  RoundFixture fixture = quick_fixture(job);
  for (const char* name : {"ada", "bob"}) fixture.vote(name);
  fixture.pass(job.round.deadline_min);
  REQUIRE_FALSE(fixture.member("cid").awaited());
  const SignVector signs = test::random_signs(test::kRoundDimension, 5);
  const Vote late = fixture.vote_of(signs);
  for (int round = 0; round < 300; ++round) {
    fixture.pass(job.round.deadline_min / 400);
    for (const char* name : {"ada", "bob"}) fixture.vote(name);
  }
  fixture.tell(RoundFixture::peer_of("cid"), late);
  for (const char* name : {"ada", "bob"}) fixture.vote(name);
  CHECK(fixture.open() == RoundId{302});
  fixture.vote("cid");
  CHECK(fixture.open() == RoundId{303});
}

TEST_CASE("a late vote for a forgotten round is refused, too", "[coordinator][round]") {
  RoundFixture fixture(test::round_job(1), test::restarted_state(500, {"ada"}));
  fixture.join("ada");
  const SignVector signs(test::kRoundDimension);
  for (const std::uint64_t round : {0U, 100U, 436U, 498U, 499U}) {
    Vote vote = fixture.vote_of(signs);
    vote.round = RoundId{round};
    fixture.tell(RoundFixture::peer_of("ada"), vote);
    REQUIRE(fixture.last_to<Refuse>("ada") != nullptr);
    CHECK(fixture.last_to<Refuse>("ada")->reason == RefusalReason::LateVote);
  }
  CHECK(fixture.member("ada").statistics.late() == 5);
}

TEST_CASE("without a quorum a round waits, logs this at every deadline, and closes with it",
          "[coordinator][round]") {
  Job job = test::round_job();
  job.round.quorum = 2;
  RoundFixture fixture = quick_fixture(job);
  fixture.vote("ada");
  for (int deadline = 1; deadline <= 5; ++deadline) {
    const std::size_t warnings = fixture.warnings.size();
    for (int i = 0; i < 4; ++i) {  // everybody lives, nobody else votes
      fixture.pass(job.round.deadline_min / 4);
      for (const char* name : {"ada", "bob", "cid"}) fixture.beat(name);
    }
    CHECK(fixture.warnings.size() == warnings + 1);
    CHECK(fixture.warnings.back() == "round 1 waits: 1 vote, quorum 2");
    CHECK(fixture.open() == RoundId{1});
  }
  fixture.vote("cid");
  fixture.pass(job.round.deadline_min);
  REQUIRE(fixture.open() == RoundId{2});
  CHECK(fixture.reports.back().voters == 2);
}

TEST_CASE("the deadline is three times the median response, within the job's bounds",
          "[coordinator][round]") {
  Job job = test::round_job();
  job.round.quorum = 3;  // no vote closes a round but the last
  RoundFixture fixture(job);
  fixture.join_all({"ada", "bob", "cid"});
  std::map<std::string, double> response;
  const std::vector<std::vector<int>> rounds{
      {100, 200, 300},    {100, 1500, 9000},  {4000, 5000, 6000}, {9000, 9500, 9900},
      {9000, 9500, 9900}, {9000, 9500, 9900}, {9000, 9500, 9900}, {9000, 9500, 9900},
      {9000, 9500, 9900}, {1, 2, 3}};
  bool bounded_below = false, bounded_above = false, between = false;
  for (const auto& took : rounds) {
    const Instant opened = fixture.now;
    const std::vector<std::string> names{"ada", "bob", "cid"};
    std::vector<double> all;
    for (std::size_t i = 0; i < 3; ++i) {
      for (const auto& name : names) fixture.beat(name);
      fixture.now = opened + milliseconds(took[i]);
      fixture.vote(names[i]);
      const double s = seconds(milliseconds(took[i]));
      response[names[i]] = response.contains(names[i]) ? 0.8 * response[names[i]] + 0.2 * s : s;
      all.push_back(response[names[i]]);
    }
    std::ranges::sort(all);
    const double low = seconds(job.round.deadline_min), high = seconds(job.round.deadline_max);
    const double expected = std::clamp(3 * all[1], low, high);
    bounded_below = bounded_below || expected == low;
    bounded_above = bounded_above || expected == high;
    between = between || (expected > low && expected < high);
    const auto* update = fixture.last<Update>("*");
    REQUIRE(update != nullptr);
    CHECK(update->deadline_ms == Approx(1000 * expected).margin(1));
  }
  CHECK(bounded_below);
  CHECK(bounded_above);
  CHECK(between);
}

TEST_CASE("a silent agent is lost, and its vote still counts", "[coordinator][round]") {
  Job job = test::round_job();
  job.round.deadline_min = job.round.deadline_max = std::chrono::seconds(60);
  RoundFixture fixture(job);
  fixture.join_all({"ada", "bob", "cid"});
  const auto a = test::random_signs(test::kRoundDimension, 1);
  const auto b = test::random_signs(test::kRoundDimension, 2);
  const auto c = test::random_signs(test::kRoundDimension, 3);
  fixture.vote("ada", a);
  fixture.pass(job.round.silence - kTick);
  CHECK(fixture.machine().roster().live_count() == 3);
  fixture.vote("bob", b);
  fixture.beat("cid");
  fixture.pass(kTick);
  CHECK_FALSE(fixture.member("ada").live());
  CHECK(fixture.member("bob").live());
  CHECK(fixture.warned("agent ada is lost"));
  fixture.vote("cid", c);
  REQUIRE(fixture.saved.size() == 1);
  CHECK(test::is_majority(*fixture.saved[0], {{a, {}}, {b, {}}, {c, {}}}));
  CHECK(fixture.reports[0].voters == 3);
  CHECK(fixture.reports[0].live == 2);

  // It does not hold up the next round, and says hello before it may vote again.
  fixture.vote("bob", b);
  fixture.vote("cid", c);
  CHECK(fixture.open() == RoundId{2});
  fixture.vote("ada", a);
  REQUIRE(fixture.last_to<Refuse>("ada") != nullptr);
  CHECK(fixture.last_to<Refuse>("ada")->reason == RefusalReason::UnknownPeer);
}

TEST_CASE("a round closes when the only agent it waits for is lost or leaves",
          "[coordinator][round]") {
  Job job = test::round_job();
  job.round.deadline_min = job.round.deadline_max = std::chrono::seconds(600);
  RoundFixture lost(job);
  lost.join_all({"ada", "bob", "cid"});
  lost.vote("ada");
  lost.vote("bob");
  for (int i = 0; i < 10; ++i) {
    lost.pass(std::chrono::seconds(1));
    lost.beat("ada");
    lost.beat("bob");
  }
  lost.pass(kTick);
  CHECK(lost.open() == RoundId{1});

  RoundFixture left(job);
  left.join_all({"ada", "bob", "cid"});
  left.vote("ada");
  left.vote("bob");
  left.tell(RoundFixture::peer_of("cid"),
            Goodbye{test::kRoundRun, GoodbyeReason::Stopped, "stopped", {}, 0, 0, 0});
  CHECK(left.open() == RoundId{1});
  CHECK_FALSE(left.member("cid").live());
}

TEST_CASE("an agent that computes for a minute is late and not lost", "[coordinator][round]") {
  RoundFixture fixture = quick_fixture();
  const SignVector signs = test::random_signs(test::kRoundDimension, 1);
  const Vote late = fixture.vote_of(signs);
  for (int s = 0; s < 60; ++s) {
    fixture.pass(std::chrono::seconds(1));
    for (const char* name : {"ada", "bob", "cid"}) fixture.beat(name);
    if (s % 10 == 0)
      for (const char* name : {"ada", "bob"}) fixture.vote(name);
  }
  CHECK(fixture.member("cid").live());
  CHECK(fixture.open() == RoundId{7});
  fixture.tell(RoundFixture::peer_of("cid"), late);
  REQUIRE(fixture.last_to<Refuse>("cid") != nullptr);
  CHECK(fixture.last_to<Refuse>("cid")->reason == RefusalReason::LateVote);
}

TEST_CASE("an agent that joins during a run votes at once and is awaited afterwards",
          "[coordinator][round]") {
  RoundFixture fixture = quick_fixture();
  fixture.join("dan");
  REQUIRE(fixture.last_to<Welcome>("dan") != nullptr);
  CHECK(fixture.last_to<Welcome>("dan")->begun);
  CHECK(fixture.last_to<Welcome>("dan")->round == RoundId{1});
  CHECK_FALSE(fixture.member("dan").awaited());
  for (const char* name : {"ada", "bob", "cid"}) fixture.vote(name);
  CHECK(fixture.open() == RoundId{2});
  fixture.vote("dan");
  for (const char* name : {"ada", "bob"}) fixture.vote(name);
  CHECK(fixture.open() == RoundId{2});
  fixture.vote("cid");
  CHECK(fixture.reports.back().voters == 4);
}

TEST_CASE("a round in which too few can vote closes without a step", "[coordinator][round]") {
  Job job = test::round_job();
  job.round.quorum = 2;
  job.rate = RateSpec{};  // a controller with a memory: it must not hear of such a round
  RoundFixture fixture(job);
  fixture.join_all({"ada", "bob", "cid"});
  const std::uint64_t before = fixture.machine().replica().digest();
  fixture.vote("ada");
  fixture.abstain("bob");
  CHECK(fixture.open() == RoundId{0});
  fixture.abstain("cid");
  // Nobody can vote in this round any more: waiting would be for ever.
  REQUIRE(fixture.open() == RoundId{1});
  CHECK(fixture.saved[0]->rate == 0);
  CHECK(fixture.saved[0]->digest == before);
  CHECK(fixture.machine().replica().digest() == before);
  CHECK(fixture.reports[0].voters == 1);
  CHECK(fixture.reports[0].abstained == 2);
  for (const char* name : {"ada", "bob", "cid"}) fixture.vote(name);
  CHECK(fixture.open() == RoundId{2});
}

TEST_CASE("a sick board that is alone for a while does not use up the rounds",
          "[coordinator][round]") {
  Job job = test::round_job(4);
  job.round.quorum = 1;
  RoundFixture fixture(job);
  fixture.join_all({"ada", "bob", "cid", "dan"});
  for (int second = 0; second < 300; ++second) {
    fixture.abstain("ada");
    fixture.beat("ada");
    fixture.pass(std::chrono::seconds(1));
  }
  CHECK(fixture.open() == RoundId{0});
  CHECK(fixture.warned("round 0 waits: 0 votes, quorum 1"));
  CHECK(fixture.summaries.empty());
  fixture.join("bob");
  fixture.vote("bob");
  fixture.pass(job.round.deadline_max);
  CHECK(fixture.open() == RoundId{1});
}

TEST_CASE("of two boards a sick one uses up no rounds while the other is away",
          "[coordinator][round]") {
  RoundFixture fixture(test::round_job(2));
  fixture.join_all({"ada", "bob"});
  fixture.tell(RoundFixture::peer_of("bob"), test::leaving("reboot"));
  for (int k = 0; k < 10; ++k) {
    fixture.abstain("ada");
    fixture.pass(std::chrono::seconds(30));
    fixture.join("ada");
  }
  CHECK(fixture.saved.empty());
}

TEST_CASE("a round closes when the agent it waits for turns out to have unfit data or another name",
          "[coordinator][round]") {
  for (const bool renamed : {false, true}) {
    RoundFixture fixture(test::round_job(2));
    fixture.join_all({"ada", "bob"});
    fixture.vote("ada");
    CHECK(fixture.saved.empty());
    Hello hello = RoundFixture::hello_of(renamed ? "eve" : "bob", !renamed);
    hello.data.samples = 0;
    fixture.tell(RoundFixture::peer_of("bob"), hello);
    CHECK(fixture.saved.size() == 1);
  }
}

TEST_CASE("a hundred rounds in a row without a vote end the run as diverged",
          "[coordinator][round]") {
  RoundFixture fixture(test::round_job());
  fixture.join_all({"ada", "bob", "cid"});
  const auto empty_round = [&fixture] {
    for (const char* name : {"ada", "bob", "cid"}) fixture.abstain(name);
  };
  for (int round = 0; round < 99; ++round) empty_round();
  for (const char* name : {"ada", "bob", "cid"}) fixture.vote(name);
  for (int round = 0; round < 99; ++round) empty_round();
  CHECK(fixture.open() == RoundId{199});
  CHECK(fixture.last<Goodbye>("*") == nullptr);
  empty_round();
  REQUIRE(fixture.last<Goodbye>("*") != nullptr);
  fixture.pass(std::chrono::seconds(10));
  REQUIRE(fixture.summaries.size() == 1);
  CHECK(fixture.summaries[0].diverged);
  CHECK_FALSE(fixture.summaries[0].stopped);
  CHECK(fixture.summaries[0].why.find("diverged") != std::string::npos);
  CHECK(fixture.summaries[0].next_round == RoundId{200});
  // Its reports say that there is no loss, and not that it is nothing.
  CHECK(std::isnan(fixture.reports[0].train_loss));
  CHECK_FALSE(std::isnan(fixture.reports[99].train_loss));
}

}  // namespace signet
