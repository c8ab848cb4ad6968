#include "coordinator/round/attendance.hpp"

#include <functional>

#include "tests/coordinator/round/round_fixture.hpp"

namespace signet::attendance_test {

using test::RoundFixture;

constexpr int kRounds = 200;

Job job_of(int rounds) {
  Job job = test::round_job(2);
  job.stop.rounds = static_cast<std::uint64_t>(rounds);
  job.round.silence = std::chrono::hours(24);
  return job;
}

/// Ada votes in each round. `play` acts for Bob, and the round closes without him if necessary.
Attendance of_bob(const std::function<void(RoundFixture&, int)>& play, int rounds = kRounds) {
  RoundFixture fixture(job_of(rounds));
  fixture.join_all({"ada", "bob"});
  for (int round = 0; round < rounds; ++round) {
    play(fixture, round);
    fixture.vote("ada");
    while (std::cmp_equal(fixture.open().value, round))
      fixture.pass(fixture.machine().deadline() - fixture.now);
  }
  CHECK(attendance_of(fixture.machine(), "ada").took_part());
  return attendance_of(fixture.machine(), "bob");
}

Attendance with_pause(int from, int to, const Reason& why = test::kTooHot, int rounds = kRounds) {
  return of_bob(
      [&](RoundFixture& f, int round) {
        round >= from&& round < to ? f.pause("bob", why) : f.vote("bob");
      },
      rounds);
}

TEST_CASE("a board takes part if it pauses briefly, but not for half of a run or its end",
          "[coordinator][round]") {
  const Attendance paused{Absence::Paused, "too hot (82 C)", Hindrance::Heat};
  CHECK(with_pause(20, 119).took_part());
  CHECK(with_pause(20, 120) == paused);
  CHECK(with_pause(181, kRounds).took_part());
  CHECK(with_pause(180, kRounds) == paused);
  CHECK(with_pause(7, 12, test::kTooHot, 12).took_part());
  CHECK(with_pause(6, 12, test::kTooHot, 12) == paused);
  CHECK(with_pause(2, 3, test::kTooHot, 3).took_part());
  CHECK(with_pause(1, 3, test::kTooHot, 3) == paused);
}

std::unique_ptr<RoundFixture> reopened(std::uint64_t round, const Bytes& vote_counts) {
  RunState state = test::restarted_state(round, {"ada", "bob"});
  state.vote_counts = vote_counts;
  auto fixture = std::make_unique<RoundFixture>(job_of(kRounds), std::move(state));
  fixture->join_all({"ada", "bob"});
  return fixture;
}

void play_rounds(RoundFixture& fixture, int count, bool with_bob) {
  for (int round = 0; round < count; ++round) {
    with_bob ? fixture.vote("bob") : fixture.pause("bob");
    fixture.vote("ada");
  }
}

TEST_CASE("the counts of votes outlast any restarts", "[coordinator][round]") {
  for (std::uint64_t seed = 0; seed < 20; ++seed) {
    Rng rng(seed);
    auto fixture = reopened(0, {});
    std::uint64_t votes = 0, until = 0;
    bool with_bob = true;
    for (std::uint64_t next = 1; next < 100; ++next) {
      if (rng.below(8) == 0) with_bob = !with_bob;
      play_rounds(*fixture, 1, with_bob);
      if (with_bob) ++votes;
      if (with_bob) until = next;
      if (rng.below(10) == 0) fixture = reopened(next, fixture->vote_counts.back());
      REQUIRE(fixture->member("ada").statistics.voted_rounds() == next);
      REQUIRE(fixture->member("bob").statistics.voted_rounds() == votes);
      REQUIRE(fixture->member("bob").statistics.voted_until().value == until);
    }
  }
}

TEST_CASE("a few more rounds make up neither for a pause nor for a shrunken log",
          "[coordinator][round]") {
  const bool pauses = GENERATE(true, false);
  auto fixture = reopened(0, {});
  if (!pauses) fixture->machine().await_boards({.usual_samples = {{"bob", 101}}}, fixture->now);
  play_rounds(*fixture, 150, !pauses);
  REQUIRE(fixture->vote_counts.size() == 1);
  fixture = reopened(150, fixture->vote_counts.back());
  play_rounds(*fixture, 50, true);
  CHECK(attendance_of(fixture->machine(), "ada").took_part());
  CHECK_FALSE(attendance_of(fixture->machine(), "bob").took_part());
}

TEST_CASE("a run without saved counts begins to count, and lost rounds do not count",
          "[coordinator][round]") {
  auto fixture = reopened(150, {});
  play_rounds(*fixture, 20, true);
  CHECK(attendance_of(fixture->machine(), "bob").took_part());
  play_rounds(*fixture, 1, false);
  fixture = reopened(160, fixture->vote_counts.back());
  CHECK(fixture->machine().counted_rounds() == 10);
  for (const char* name : {"ada", "bob"})
    CHECK(fixture->member(name).statistics.voted_rounds() == 10);
}

TEST_CASE("damaged counts of votes are refused", "[coordinator][round]") {
  RunState state = test::restarted_state(5, {"ada"});
  state.vote_counts = Bytes(25);
  const auto machine = RoundMachine::create(job_of(kRounds), "", std::move(state), {});
  REQUIRE_FALSE(machine);
  CHECK(machine.error().message.starts_with("the counts of votes in the state file"));
}

TEST_CASE("a round waits through a rest for four deadlines, but not for a pause",
          "[coordinator][round]") {
  const auto fixture = reopened(0, {});
  fixture->vote("ada");
  for (int repeat = 0; repeat < 79; ++repeat) {
    fixture->pause("bob", {Hindrance::Rest, "slowed: warm (76 C)"});
    fixture->pass(std::chrono::seconds(1));
  }
  REQUIRE(fixture->reports.empty());
  const int end = GENERATE(0, 1, 2);
  if (end == 0) fixture->vote("bob");
  if (end == 1) fixture->pause("bob");
  if (end == 2) fixture->pass(std::chrono::seconds(1));
  CHECK(fixture->reports.at(0).voters == (end == 0 ? 2U : 1U));
}

TEST_CASE("a rest is no vote", "[coordinator][round]") {
  CHECK(of_bob([](RoundFixture& f, int round) {
          round % 30 == 0 ? f.vote("bob")
                          : f.pause("bob", {Hindrance::Rest, "slowed: under-voltage"});
        }).absence == Absence::TooSlow);
}

TEST_CASE("a board that has not taken part has the reason for that", "[coordinator][round]") {
  CHECK(with_pause(0, kRounds, {Hindrance::Trainer, "the trainer closed the connection"}).absence ==
        Absence::NoTrainer);
  CHECK(of_bob([](RoundFixture& f, int /*round*/) { f.abstain("bob"); }) ==
        Attendance{Absence::UnfitData, "loss is NaN", Hindrance::Other});
  CHECK(of_bob([](RoundFixture& f, int /*round*/) { f.beat("bob"); }) ==
        Attendance{Absence::TooSlow, "round.deadline_min_s = 20"});
  CHECK(of_bob([](RoundFixture& f, int round) {
          round < 50 ? f.vote("bob")
                     : f.tell(RoundFixture::peer_of("bob"), test::leaving("stopped"));
        }) == Attendance{Absence::Off});
}

TEST_CASE("a board that returns late and has no trainer is not taken for one that was off",
          "[coordinator][round]") {
  const Reason why{Hindrance::Trainer, "no trainer is connected"};
  CHECK(of_bob([&](RoundFixture& f, int round) {
          if (round == 0) f.tell(RoundFixture::peer_of("bob"), test::leaving("stopped"));
          if (round == 150) f.join("bob");
          if (round >= 150) f.pause("bob", why);
        }) == Attendance{Absence::NoTrainer, why.text, why.hindrance});
}

TEST_CASE("a log has shrunk if it has under a tenth of its usual samples", "[coordinator][round]") {
  RoundFixture fixture(job_of(kRounds));
  fixture.machine().await_boards({.usual_samples = {{"ada", 100}, {"bob", 101}}}, fixture.now);
  fixture.join_all({"ada", "bob"});
  CHECK(attendance_of(fixture.machine(), "ada").took_part());
  CHECK(attendance_of(fixture.machine(), "bob") ==
        Attendance{Absence::ShrunkenLog, "10 samples instead of 101"});
  CHECK(attendance_of(fixture.machine(), "cid") == Attendance{Absence::Off});
}

TEST_CASE("the samples that a board leaves out for alarms count for its log",
          "[coordinator][round]") {
  RoundFixture fixture(job_of(kRounds));
  fixture.machine().await_boards({.usual_samples = {{"ada", 2000}, {"bob", 2001}}}, fixture.now);
  for (const char* name : {"ada", "bob"}) {
    fixture.tell(RoundFixture::peer_of(name), RoundFixture::hello_of(name, false));
    Hello hello = RoundFixture::hello_of(name, true);
    hello.data.left_out_percent = 95;
    fixture.tell(RoundFixture::peer_of(name), hello);
  }
  CHECK(attendance_of(fixture.machine(), "ada").took_part());
  CHECK(attendance_of(fixture.machine(), "bob").absence == Absence::ShrunkenLog);
}

TEST_CASE("round.wait_s ends the wait for a board whose messages cannot be read",
          "[coordinator][round]") {
  RoundFixture fixture(job_of(kRounds));
  const std::set<std::string> names{"ada", "bob", "cid", "dan"};
  fixture.machine().await_boards({names, names, {}, true}, fixture.now);
  for (const char* name : {"cid", "dan"})
    fixture.tell(RoundFixture::peer_of(name), RoundFixture::hello_of(name, false));
  fixture.step(PeerGarbage{RoundFixture::peer_of("cid"), "invalid"});
  fixture.join_all({"ada", "bob"});
  fixture.step(WaitOver{});
  CHECK(fixture.machine().awaited_boards().names() == std::set<std::string>{"dan"});
  fixture.pass(fixture.job().round.deadline_max);
  CHECK(fixture.machine().begun());
  CHECK(attendance_of(fixture.machine(), "cid") ==
        Attendance{Absence::UnfitData, kUnreadableHello, Hindrance::Other});
  CHECK(attendance_of(fixture.machine(), "dan") ==
        Attendance{Absence::TooSlow, "round.deadline_max_s = 100"});
}

}  // namespace signet::attendance_test
