#include <limits>

#include "tests/coordinator/round/round_fixture.hpp"

namespace signet {

namespace {

using test::kRoundRun;
using test::RoundFixture;

const std::vector<std::string> kStayers{"ada", "bob"};

RoundFixture pair_fixture(Job job) {
  RoundFixture fixture(std::move(job));
  fixture.join_all(kStayers);
  return fixture;
}

void one_round(RoundFixture& fixture) {
  for (const auto& name : kStayers) fixture.vote(name);
}

Goodbye final_goodbye(const RoundFixture& fixture) {
  Goodbye goodbye;
  goodbye.run = kRoundRun;
  goodbye.reason = GoodbyeReason::Finished;
  goodbye.round = fixture.open();
  return goodbye;
}

Job short_job(std::uint64_t rounds = 2) {
  Job job = test::round_job(2);
  job.stop.rounds = rounds;
  return job;
}

}  // namespace

TEST_CASE("a run ends after its rounds: it is saved first, then announced",
          "[coordinator][round]") {
  RoundFixture fixture = pair_fixture(short_job());
  one_round(fixture);
  CHECK(fixture.last<Goodbye>("*") == nullptr);
  one_round(fixture);
  const auto* told = fixture.last<Goodbye>("*");
  REQUIRE(told != nullptr);
  CHECK(told->reason == GoodbyeReason::Finished);
  CHECK(told->run == kRoundRun);
  CHECK(told->round == RoundId{2});
  CHECK(told->digest == fixture.machine().replica().digest());
  std::optional<SaveSnapshot> final;
  for (const auto& action : fixture.actions) {
    if (const auto* snapshot = std::get_if<SaveSnapshot>(&action)) final = *snapshot;
    if (const auto* publish = std::get_if<Publish>(&action)) {
      auto message = decode(std::vector<ByteView>(publish->frames.begin(), publish->frames.end()));
      REQUIRE(message);
      if (std::holds_alternative<Goodbye>(*message)) CHECK(final);
    }
  }
  REQUIRE(final);
  CHECK(final->next_round == RoundId{2});
  CHECK(final->digest == told->digest);
  CHECK(fixture.machine().status_line() ==
        "the run is over (2 rounds done); waiting for agents to confirm the model");
  // No round after the last one.
  fixture.vote("ada");
  CHECK(fixture.last_to<Refuse>("ada")->reason == RefusalReason::LateVote);
  CHECK(fixture.saved.size() == 2);
}

TEST_CASE("the end waits for every agent's goodbye and counts equal and different replicas",
          "[coordinator][round]") {
  for (const bool equal : {true, false}) {
    RoundFixture fixture = pair_fixture(short_job());
    one_round(fixture);
    one_round(fixture);
    CHECK(fixture.summaries.empty());
    Goodbye goodbye = final_goodbye(fixture);
    goodbye.digest = fixture.machine().replica().digest();
    fixture.tell(RoundFixture::peer_of("ada"), goodbye);
    CHECK(fixture.summaries.empty());
    fixture.tell(RoundFixture::peer_of("ada"), goodbye);  // repeated: counted once
    CHECK(fixture.summaries.empty());
    if (!equal) goodbye.digest ^= 1;
    fixture.tell(RoundFixture::peer_of("bob"), goodbye);
    REQUIRE(fixture.summaries.size() == 1);
    const RunSummary& summary = fixture.summaries[0];
    CHECK(summary.agents == 2);
    CHECK(summary.confirmed == (equal ? 2 : 1));
    CHECK(summary.different == (equal ? 0 : 1));
    CHECK(summary.next_round == RoundId{2});
    CHECK(summary.digest == fixture.machine().replica().digest());
    CHECK(summary.why == "2 rounds done");
    CHECK_FALSE(summary.stopped);
    CHECK_FALSE(summary.diverged);
    CHECK(fixture.machine().finished());
    CHECK(fixture.machine().deadline() >= Instant::max());
    // It is over: nothing is answered, and it ends once.
    fixture.beat("ada");
    fixture.step(TimePassed{});
    fixture.step(StopRequested{});
    CHECK(fixture.sent.empty());
    CHECK(fixture.summaries.size() == 1);
  }
}

TEST_CASE("the end waits ten seconds for a silent agent", "[coordinator][round]") {
  RoundFixture fixture = pair_fixture(short_job());
  one_round(fixture);
  one_round(fixture);
  const Instant ended = fixture.now;
  fixture.pass(std::chrono::seconds(5));
  // Who missed the broadcast is told again whenever it shows itself.
  for (const auto& name : kStayers) {
    fixture.beat(name);
    REQUIRE(fixture.last_to<Goodbye>(name) != nullptr);
    CHECK(fixture.last_to<Goodbye>(name)->reason == GoodbyeReason::Finished);
    CHECK(fixture.last_to<Heartbeat>(name)->activity == Activity::Finished);
  }
  fixture.pass(ended + std::chrono::seconds(10) - Duration(1) - fixture.now);
  CHECK(fixture.summaries.empty());
  fixture.pass(Duration(1));
  REQUIRE(fixture.summaries.size() == 1);
  CHECK(fixture.summaries[0].agents == 2);
  CHECK(fixture.summaries[0].confirmed == 0);
}

TEST_CASE("a board that is busy is waited for at the end, for as long as a round may take",
          "[coordinator][round]") {
  for (const Activity activity : {Activity::Training, Activity::CatchingUp, Activity::Idle})
    for (const bool says_goodbye : {false, true}) {
      Job job = short_job();
      job.round.deadline_max = std::chrono::seconds(50);
      job.round.silence = std::chrono::seconds(1000);
      RoundFixture fixture = pair_fixture(job);
      one_round(fixture);
      fixture.vote("ada");
      fixture.pass(job.round.deadline_max);  // The last round closes without bob.
      REQUIRE(fixture.last<Goodbye>("*") != nullptr);
      const Instant ended = fixture.now;
      fixture.pass(std::chrono::seconds(9));
      fixture.tell(RoundFixture::peer_of("bob"), Heartbeat{kRoundRun, RoundId{1}, activity, false});
      const bool busy = activity != Activity::Idle;
      fixture.pass(ended + std::chrono::seconds(busy ? 50 : 10) - Duration(1) - fixture.now);
      CHECK(fixture.summaries.empty());
      // Nobody waits any longer for ada, which is not busy and says nothing.
      if (says_goodbye) fixture.tell(RoundFixture::peer_of("bob"), final_goodbye(fixture));
      CHECK(fixture.summaries.empty() == !(busy && says_goodbye));
      fixture.pass(Duration(1));
      CHECK(fixture.summaries.size() == 1);
    }
}

TEST_CASE("an agent that returns at the end is informed and asked for its digest",
          "[coordinator][round]") {
  RoundFixture fixture = pair_fixture(short_job());
  one_round(fixture);
  fixture.tell(RoundFixture::peer_of("bob"),
               Goodbye{kRoundRun, GoodbyeReason::Stopped, "stopped", {}, 0, 0, 0});
  fixture.vote("ada");
  REQUIRE(fixture.last<Goodbye>("*") != nullptr);
  fixture.join("bob");
  REQUIRE(fixture.last_to<Goodbye>("bob") != nullptr);
  Goodbye goodbye = final_goodbye(fixture);
  goodbye.digest = fixture.machine().replica().digest();
  for (const auto& name : kStayers) fixture.tell(RoundFixture::peer_of(name), goodbye);
  REQUIRE(fixture.summaries.size() == 1);
  CHECK(fixture.summaries[0].agents == 2);
  CHECK(fixture.summaries[0].confirmed == 2);
}

TEST_CASE("a board that comes when the run is over learns it before its welcome",
          "[coordinator][round]") {
  RoundFixture fixture = pair_fixture(short_job());
  one_round(fixture);
  one_round(fixture);
  fixture.tell("late", RoundFixture::hello_of("eve", false));
  REQUIRE(fixture.sent.size() == 2);
  CHECK(std::holds_alternative<Goodbye>(fixture.sent[0].message));
  CHECK(std::holds_alternative<Welcome>(
      fixture.sent[1].message));  // for agents that load all the same
  fixture.tell("late",
               Goodbye{test::kRoundRun, GoodbyeReason::Stopped, "took no part", {}, 0, 0, 0});
  Goodbye goodbye = final_goodbye(fixture);
  goodbye.digest = fixture.machine().replica().digest();
  for (const auto& name : kStayers) fixture.tell(RoundFixture::peer_of(name), goodbye);
  REQUIRE(fixture.summaries.size() == 1);
  CHECK(fixture.summaries[0].agents == 2);
  CHECK(fixture.summaries[0].confirmed == 2);
}

TEST_CASE("an agent that exits at the end and is started again waits for the next run",
          "[coordinator][round]") {
  RoundFixture fixture = pair_fixture(short_job());
  one_round(fixture);
  one_round(fixture);
  Goodbye goodbye = final_goodbye(fixture);
  goodbye.digest = fixture.machine().replica().digest();
  fixture.tell(RoundFixture::peer_of("ada"), goodbye);
  fixture.tell("late", RoundFixture::hello_of("eve", false));
  fixture.tell("late", Goodbye{kRoundRun, GoodbyeReason::Stopped, "took no part", {}, 0, 0, 0});
  for (const std::string name : {"ada", "eve", "ada"}) {
    fixture.tell("new process of " + name, RoundFixture::hello_of(name, false));
    REQUIRE(fixture.sent.size() == 1);
    const auto* answer = std::get_if<Refuse>(&fixture.sent[0].message);
    REQUIRE(answer != nullptr);
    CHECK(answer->reason == RefusalReason::NotBegun);
  }
  // The end does not wait for them.
  fixture.tell(RoundFixture::peer_of("bob"), goodbye);
  REQUIRE(fixture.summaries.size() == 1);
  CHECK(fixture.summaries[0].agents == 2);
  CHECK(fixture.summaries[0].confirmed == 2);
}

TEST_CASE("a goodbye of another round does not confirm the end", "[coordinator][round]") {
  RoundFixture fixture = pair_fixture(short_job());
  one_round(fixture);
  one_round(fixture);
  Goodbye goodbye = final_goodbye(fixture);
  goodbye.digest = fixture.machine().replica().digest();
  goodbye.round = RoundId{1};
  fixture.tell(RoundFixture::peer_of("ada"), goodbye);
  goodbye.round = RoundId{2};
  goodbye.run.value ^= 1;
  fixture.tell(RoundFixture::peer_of("bob"), goodbye);
  REQUIRE(fixture.summaries.size() == 1);
  CHECK(fixture.summaries[0].confirmed == 0);
  CHECK(fixture.summaries[0].different == 0);
}

TEST_CASE("reaching the target accuracy ends the run", "[coordinator][round]") {
  Job job = short_job(1000);
  job.evaluate.every = 3;
  job.stop.target_accuracy = 0.9;
  RoundFixture fixture = pair_fixture(job);
  one_round(fixture);
  one_round(fixture);
  CHECK(fixture.count<Evaluate>() == 0);
  one_round(fixture);
  REQUIRE(fixture.count<Evaluate>() == 1);
  fixture.step(Evaluated{RoundId{3}, {0.8999, 1}});
  CHECK(fixture.last<Goodbye>("*") == nullptr);
  fixture.step(Evaluated{RoundId{6}, {0.9, 1}});
  REQUIRE(fixture.last<Goodbye>("*") != nullptr);
  CHECK(fixture.last<Goodbye>("*")->text == "target accuracy reached");
}

TEST_CASE("the next evaluation waits for a slow one", "[coordinator][round]") {
  Job job = short_job(1000);
  job.evaluate.every = 2;
  RoundFixture fixture = pair_fixture(job);
  std::size_t asked = 0;
  for (int round = 1; round <= 20; ++round) {
    one_round(fixture);
    asked += fixture.count<Evaluate>();
  }
  CHECK(asked == 1);
  fixture.step(Evaluated{RoundId{2}, {0.5, 1}});
  one_round(fixture);
  one_round(fixture);
  CHECK(fixture.count<Evaluate>() == 1);
}

TEST_CASE("a run ends when the accuracy has not risen for so many evaluations",
          "[coordinator][round]") {
  Job job = short_job(1000);
  job.evaluate.every = 5;
  job.stop.patience = 3;
  RoundFixture fixture = pair_fixture(job);
  const auto judged = [&fixture](std::uint64_t round, double accuracy) {
    fixture.step(Evaluated{RoundId{round}, {accuracy, 1}});
    return fixture.last<Goodbye>("*") != nullptr;
  };
  CHECK_FALSE(judged(5, 0.5));
  CHECK_FALSE(judged(10, 0.5));
  CHECK_FALSE(judged(15, 0.4));
  CHECK_FALSE(judged(20, 0.6));
  CHECK_FALSE(judged(25, 0.6));
  CHECK_FALSE(judged(30, 0.6));
  CHECK(judged(35, 0.6));
}

TEST_CASE("patience follows the test loss where there is no accuracy", "[coordinator][round]") {
  Job job = short_job(1000);
  job.model.loss = LossKind::MeanSquaredError;
  job.evaluate.every = 5;
  job.stop.patience = 2;
  RoundFixture fixture = pair_fixture(job);
  const auto judged = [&fixture](std::uint64_t round, double loss) {
    fixture.step(Evaluated{RoundId{round}, {.loss = loss}});
    return fixture.last<Goodbye>("*");
  };
  CHECK(judged(5, 3.0) == nullptr);
  CHECK(judged(10, 2.0) == nullptr);
  CHECK(judged(15, 2.5) == nullptr);
  CHECK(judged(20, 1.5) == nullptr);
  CHECK(judged(25, std::numeric_limits<double>::quiet_NaN()) == nullptr);
  REQUIRE(judged(30, 1.5) != nullptr);
  CHECK(fixture.last<Goodbye>("*")->text == "no better test loss in 2 evaluations");
}

TEST_CASE("evaluations that were skipped do not count against patience", "[coordinator][round]") {
  // While one is under way no other begins: on a slow machine there are few.
  Job job = short_job(1000);
  job.evaluate.every = 5;
  job.stop.patience = 3;
  RoundFixture fixture = pair_fixture(job);
  fixture.step(Evaluated{RoundId{5}, {0.5, 1}});
  fixture.step(Evaluated{RoundId{25}, {0.4, 1}});
  fixture.step(Evaluated{RoundId{45}, {0.4, 1}});
  CHECK(fixture.last<Goodbye>("*") == nullptr);
  fixture.step(Evaluated{RoundId{65}, {0.4, 1}});
  CHECK(fixture.last<Goodbye>("*") != nullptr);
}

TEST_CASE("after a restart, patience continues with the best earlier result",
          "[coordinator][round]") {
  Job job = short_job(1000);
  job.evaluate.every = 5;
  job.stop.patience = 3;
  RunState state = test::restarted_state(30, {});
  state.best = {0.7, 1};
  RoundFixture fixture(job, state);
  fixture.step(Evaluated{RoundId{30}, {0.6, 1}});
  CHECK(fixture.last<Goodbye>("*") == nullptr);
  fixture.step(Evaluated{RoundId{35}, {0.6, 1}});
  CHECK(fixture.last<Goodbye>("*") != nullptr);
}

TEST_CASE("a run that was over before a restart is over after it", "[coordinator][round]") {
  for (const bool by_accuracy : {true, false}) {
    Job job = short_job(100);
    job.evaluate.every = 1;
    if (by_accuracy) job.stop.target_accuracy = 0.9;
    if (!by_accuracy) job.stop.patience = 3;
    RunState state = test::restarted_state(50, kStayers);
    state.best = {by_accuracy ? 0.9 : 0.5, by_accuracy ? 0U : 3U};
    RoundFixture fixture(job, std::move(state));
    fixture.join_all(kStayers);
    fixture.step(TimePassed{});
    REQUIRE(fixture.last<Goodbye>("*") != nullptr);
    CHECK(fixture.last<Goodbye>("*")->reason == GoodbyeReason::Finished);
    CHECK(fixture.saved.empty());
  }
}

TEST_CASE("the wall time ends a run to the instant, also while a round is open",
          "[coordinator][round]") {
  Job job = short_job(1000);
  job.stop.wall_time = std::chrono::seconds(100);
  job.round.deadline_min = job.round.deadline_max = std::chrono::seconds(500);
  job.round.silence = std::chrono::seconds(1000);
  // Of 100 seconds, 70 were used before a restart.
  RunState state = test::restarted_state(3, {});
  state.elapsed_s = 70;
  RoundFixture fixture(job, state);
  fixture.join_all(kStayers);
  fixture.pass(std::chrono::seconds(30) - Duration(1));
  CHECK(fixture.last<Goodbye>("*") == nullptr);
  fixture.pass(Duration(1));
  REQUIRE(fixture.last<Goodbye>("*") != nullptr);
  CHECK(fixture.last<Goodbye>("*")->text == "wall time is over");
  fixture.pass(std::chrono::seconds(10));
  REQUIRE(fixture.summaries.size() == 1);
  CHECK(fixture.summaries[0].elapsed_s == Approx(100));

  // The time in which agents gather does not count.
  RoundFixture fresh(job);
  fresh.join("ada");
  fresh.pass(std::chrono::seconds(900));
  CHECK_FALSE(fresh.machine().begun());
  fresh.join("bob");
  fresh.pass(std::chrono::seconds(99));
  CHECK(fresh.last<Goodbye>("*") == nullptr);
}

TEST_CASE("the training time stops while no board is present, and while all pause",
          "[coordinator][round]") {
  Job job = short_job(1000);
  job.round.quorum = 2;
  job.stop.wall_time = std::chrono::seconds(100);
  job.round.silence = std::chrono::hours(24);
  RoundFixture fixture = pair_fixture(job);
  const auto leave = [&](const char* name) {
    fixture.tell(RoundFixture::peer_of(name), test::leaving("asked to stop"));
  };
  fixture.pass(std::chrono::seconds(10));
  leave("ada");  // bob alone is no quorum
  fixture.pass(std::chrono::hours(10));
  leave("bob");
  fixture.pass(std::chrono::hours(10));
  fixture.join_all(kStayers);
  fixture.pass(std::chrono::seconds(10));
  for (const auto& name : kStayers) fixture.pause(name);
  fixture.pass(std::chrono::hours(10));
  CHECK(fixture.last<Goodbye>("*") == nullptr);
  one_round(fixture);
  CHECK(fixture.reports.back().elapsed_s == Approx(20));
  fixture.pass(std::chrono::seconds(80) - Duration(1));
  CHECK(fixture.last<Goodbye>("*") == nullptr);
  fixture.pass(Duration(1));
  REQUIRE(fixture.last<Goodbye>("*") != nullptr);
  CHECK(fixture.last<Goodbye>("*")->text == "wall time is over");
}

TEST_CASE("a round that is held closes when its time has come, with all its votes",
          "[coordinator][round]") {
  RoundFixture fixture = pair_fixture(short_job());
  fixture.step(RoundsHeld{fixture.now + std::chrono::seconds(3)});
  one_round(fixture);
  CHECK(fixture.open() == RoundId{0});
  CHECK(fixture.machine().status(fixture.now).held_until == fixture.now + std::chrono::seconds(3));
  fixture.pass(std::chrono::seconds(3) - Duration(1));
  CHECK(fixture.open() == RoundId{0});
  fixture.pass(Duration(1));
  CHECK(fixture.open() == RoundId{1});
  CHECK(fixture.reports.back().voters == 2);
  one_round(fixture);  // The next one is not held.
  CHECK(fixture.open() == RoundId{2});
}

TEST_CASE("a stop request saves the run, informs the agents and ends at once",
          "[coordinator][round]") {
  RoundFixture fixture = pair_fixture(short_job());
  one_round(fixture);
  fixture.vote("ada");
  fixture.step(StopRequested{});
  REQUIRE(fixture.summaries.size() == 1);
  CHECK(fixture.summaries[0].stopped);
  CHECK(fixture.summaries[0].next_round == RoundId{1});
  CHECK(fixture.summaries[0].digest == fixture.machine().replica().digest());
  CHECK(fixture.summaries[0].agents == 2);
  CHECK(fixture.count<SaveSnapshot>() == 1);
  REQUIRE(fixture.last<Goodbye>("*") != nullptr);
  CHECK(fixture.last<Goodbye>("*")->reason == GoodbyeReason::Stopped);
  CHECK(std::holds_alternative<SaveSnapshot>(fixture.actions.front()));
  CHECK(std::holds_alternative<FinishRun>(fixture.actions.back()));
  CHECK(fixture.machine().finished());
}

TEST_CASE("a stop request before the run has begun has nothing to save", "[coordinator][round]") {
  RoundFixture fixture(short_job());
  fixture.join("ada");
  fixture.step(StopRequested{});
  CHECK(fixture.count<SaveSnapshot>() == 0);
  REQUIRE(fixture.summaries.size() == 1);
  CHECK(fixture.summaries[0].stopped);
}

TEST_CASE("a stop request during the goodbyes ends the wait and changes no figure",
          "[coordinator][round]") {
  RoundFixture fixture = pair_fixture(short_job());
  one_round(fixture);
  one_round(fixture);
  Goodbye goodbye = final_goodbye(fixture);
  goodbye.digest = fixture.machine().replica().digest();
  fixture.tell(RoundFixture::peer_of("ada"), goodbye);
  fixture.step(StopRequested{});
  REQUIRE(fixture.summaries.size() == 1);
  CHECK_FALSE(fixture.summaries[0].stopped);
  CHECK(fixture.summaries[0].why == "2 rounds done");
  CHECK(fixture.summaries[0].agents == 2);
  CHECK(fixture.summaries[0].confirmed == 1);
}

TEST_CASE("a job with periods ignores its target accuracy and its patience",
          "[coordinator][round]") {
  Job job = short_job(1000);
  job.evaluate.every = 5;
  job.data.normal_class = "0";
  job.data.label_column = GENERATE("", "state");
  SECTION("the target") {
    job.stop.target_accuracy = 0.9;
  }
  SECTION("the patience") {
    job.stop.patience = 1;
  }
  RoundFixture fixture(job, test::restarted_state(30, {}));
  fixture.step(Evaluated{RoundId{30}, {1.0, 1}});
  if (job.stop.patience) fixture.step(Evaluated{RoundId{35}, {1.0, 1}});
  CHECK((fixture.last<Goodbye>("*") == nullptr) == job.data.label_column.empty());
}

}  // namespace signet
