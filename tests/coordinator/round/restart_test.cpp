#include "coordinator/round/member_marks.hpp"
#include "core/base/far_timers.hpp"
#include "tests/coordinator/round/round_fixture.hpp"

namespace signet {

namespace {

using test::restarted_state;
using test::RoundFixture;

Job restart_job() {
  Job job = test::round_job(3);
  job.round.rejoin = std::chrono::seconds(30);
  return job;
}

}  // namespace

TEST_CASE("after a restart the open round waits for the agents from before",
          "[coordinator][round]") {
  RoundFixture fixture(restart_job(), restarted_state(5, {"ada", "bob", "cid"}));
  CHECK(fixture.machine().begun());
  fixture.join("ada");
  REQUIRE(fixture.last_to<Welcome>("ada") != nullptr);
  CHECK(fixture.last_to<Welcome>("ada")->begun);
  CHECK(fixture.last_to<Welcome>("ada")->round == RoundId{5});
  fixture.vote("ada");
  fixture.join("bob");
  fixture.vote("bob");
  CHECK(fixture.open() == RoundId{5});
  fixture.join("cid");
  CHECK(fixture.open() == RoundId{5});
  fixture.vote("cid");
  CHECK(fixture.open() == RoundId{6});
  CHECK(fixture.reports.back().voters == 3);
  CHECK(fixture.warnings.empty());
}

TEST_CASE("an agent that does not return after a restart is given up after the configured time",
          "[coordinator][round]") {
  for (const Duration deadline :
       {Duration(std::chrono::seconds(4)), Duration(std::chrono::seconds(90))}) {
    Job job = restart_job();
    job.round.deadline_min = std::chrono::seconds(2);
    job.round.deadline_max = deadline;  // shorter and longer than the wait for the lost ones
    RoundFixture fixture(job, restarted_state(5, {"ada", "bob", "cid"}));
    const Instant started = fixture.now;
    fixture.join("ada");
    fixture.join("bob");
    fixture.vote("ada");
    fixture.vote("bob");
    while (fixture.now - started < std::chrono::seconds(29)) {
      fixture.pass(std::chrono::seconds(1));
      fixture.beat("ada");
      fixture.beat("bob");
    }
    CHECK(fixture.open() == RoundId{5});
    fixture.pass(std::chrono::seconds(1) - Duration(1));
    CHECK(fixture.open() == RoundId{5});
    fixture.pass(Duration(1));
    CHECK(fixture.open() == RoundId{6});
    CHECK(fixture.warned("continuing without 1 agent from before the restart"));
    fixture.vote("ada");
    fixture.vote("bob");
    CHECK(fixture.open() == RoundId{7});
  }
}

TEST_CASE("after the coordinator's absence the open round waits for far boards",
          "[coordinator][round]") {
  const bool is_far = GENERATE(false, true), returns = GENERATE(false, true);
  auto fixture = std::make_unique<RoundFixture>(test::round_job(2));
  const auto join_bob = [&] {
    for (const bool ready : {false, true}) {
      Hello hello = RoundFixture::hello_of("bob", ready);
      hello.far = is_far;
      fixture->tell(RoundFixture::peer_of("bob"), hello);
    }
  };
  fixture->join("ada");
  join_bob();
  SECTION("a restart") {
    RunState state = restarted_state(5, {"ada", "bob"});
    state.agents[0].id = fixture->member("ada").id;
    state.agents[1].id = fixture->member("bob").id;
    state.marks = pack_marks(fixture->machine().roster());
    fixture = std::make_unique<RoundFixture>(test::round_job(2), std::move(state));
  }
  SECTION("a sleep, in which the clock stands still") {
    fixture->step(Slept{std::chrono::minutes(5)});
  }
  SECTION("a failure of its network") {
    fixture->pass(std::chrono::minutes(4));
  }
  const RoundId open = fixture->open();
  fixture->join("ada");
  fixture->vote("ada");
  const auto wait = [&fixture](Duration time) {
    for (const Instant end = fixture->now + time; fixture->now < end; fixture->beat("ada"))
      fixture->pass(std::chrono::seconds(1));
  };
  wait(kFarReturn - std::chrono::seconds(1));
  REQUIRE((fixture->open() == open) == is_far);
  if (!is_far) return;
  if (returns) {
    join_bob();
    fixture->vote("bob");
  } else {
    wait(std::chrono::seconds(1));
  }
  CHECK(fixture->open() == open.next());
  CHECK(fixture->reports.back().voters == (returns ? 2 : 1));
}

TEST_CASE("a far board that is lost alone does not hold up the run", "[coordinator][round]") {
  RoundFixture fixture(test::round_job(2));
  fixture.join("ada");
  Hello hello = RoundFixture::hello_of("bob", true);
  hello.far = true;
  fixture.tell(RoundFixture::peer_of("bob"), hello);
  fixture.step(Slept{std::chrono::seconds(6)});
  for (int i = 0; i < 30; ++i) {
    fixture.pass(std::chrono::seconds(1));
    fixture.beat("ada");
  }
  fixture.join("ada");
  fixture.vote("ada");
  CHECK(fixture.open() == RoundId{1});
}

TEST_CASE("an agent that was not there before a restart is not waited for",
          "[coordinator][round]") {
  RunState state = restarted_state(5, {"ada", "bob"});
  state.agents.push_back({"old", AgentId{9}, 10});  // had left long before
  RoundFixture fixture(restart_job(), state);
  for (const char* name : {"ada", "bob"}) fixture.join(name);
  fixture.vote("ada");
  fixture.vote("bob");
  CHECK(fixture.open() == RoundId{6});
  CHECK(fixture.member("old").id == AgentId{9});
  // Numbers are not given twice.
  fixture.join("new");
  CHECK(fixture.member("new").id == AgentId{10});
}

TEST_CASE("with rejoin_s = 0 a restarted coordinator does not wait", "[coordinator][round]") {
  Job job = restart_job();
  job.round.rejoin = Duration{};
  RoundFixture fixture(job, restarted_state(5, {"ada", "bob"}));
  fixture.join("ada");
  fixture.vote("ada");
  CHECK(fixture.open() == RoundId{6});
}

TEST_CASE("the agents that were awaited are saved with each round", "[coordinator][round]") {
  RoundFixture fixture(restart_job());
  fixture.join_all({"ada", "bob", "cid"});
  fixture.join("dan");  // here, not awaited yet
  for (const char* name : {"ada", "bob", "cid"}) fixture.vote(name);
  const auto saved_agents = [&fixture] {
    std::vector<std::string> agents;
    for (const auto& action : fixture.actions)
      if (const auto* round = std::get_if<SaveRound>(&action)) agents = round->agents;
    return agents;
  };
  CHECK(saved_agents() == std::vector<std::string>{"ada", "bob", "cid"});
  fixture.vote("ada");
  fixture.vote("dan");
  fixture.vote("bob");
  fixture.tell(RoundFixture::peer_of("cid"),
               Goodbye{test::kRoundRun, GoodbyeReason::Failed, "", {}, 0, 0, 0});
  CHECK(fixture.open() == RoundId{2});
  CHECK(saved_agents() == std::vector<std::string>{"ada", "bob", "dan"});
}

TEST_CASE("a coordinator that failed after the last round still announces the end",
          "[coordinator][round]") {
  Job job = restart_job();
  job.stop.rounds = 5;
  RoundFixture fixture(job, restarted_state(5, {"ada", "bob"}));
  fixture.step(TimePassed{});
  CHECK(fixture.summaries.empty());
  fixture.now += std::chrono::seconds(1);
  Goodbye goodbye{test::kRoundRun,
                  GoodbyeReason::Finished,
                  "",
                  RoundId{5},
                  fixture.machine().replica().digest(),
                  0,
                  0};
  for (const char* name : {"ada", "bob"}) {
    fixture.join(name);
    REQUIRE(fixture.last_to<Goodbye>(name) != nullptr);
    CHECK(fixture.last_to<Goodbye>(name)->round == RoundId{5});
    fixture.tell(RoundFixture::peer_of(name), goodbye);
  }
  REQUIRE(fixture.summaries.size() == 1);
  CHECK(fixture.summaries[0].agents == 2);
  CHECK(fixture.summaries[0].confirmed == 2);

  // Where nobody comes it does not wait longer than for any goodbye, nor where nobody can come.
  RoundFixture alone(job, restarted_state(5, {"ada", "bob"}));
  alone.step(TimePassed{});
  alone.pass(std::chrono::seconds(10));
  CHECK(alone.summaries.size() == 1);
  RoundFixture nobody(job, restarted_state(5, {}));
  nobody.step(TimePassed{});
  CHECK(nobody.summaries.size() == 1);
  job.round.rejoin = Duration{};
  RoundFixture unwaited(job, restarted_state(5, {"ada", "bob"}));
  unwaited.step(TimePassed{});
  CHECK(unwaited.summaries.size() == 1);
}

TEST_CASE("a run that has more rounds than its job now wants ends with those that it has",
          "[coordinator][round]") {
  Job job = restart_job();
  job.stop.rounds = 3;
  RoundFixture fixture(job, restarted_state(5, {}));
  fixture.step(TimePassed{});
  REQUIRE(fixture.summaries.size() == 1);
  CHECK(fixture.summaries[0].why == "5 rounds done");
}

TEST_CASE("a saved controller that does not fit the job is an error and no crash",
          "[coordinator][round]") {
  Job job = restart_job();
  job.rate = RateSpec{};
  RunState state = restarted_state(5, {});
  state.controller = Bytes(3);
  auto machine = RoundMachine::create(job, "job text", state, Instant{});
  REQUIRE_FALSE(machine);
  CHECK(machine.error().kind == ErrorKind::Corrupt);
}

}  // namespace signet
