#include "core/base/cause.hpp"
#include "tests/agent/session/session_fixture.hpp"

namespace signet {

namespace {

using std::chrono::milliseconds;
using test::kAgentRun;
using test::SessionFixture;

double waited_s(Instant from, Instant to) {
  return seconds(to - from);
}

}  // namespace

TEST_CASE("an agent repeats its hello with growing intervals", "[agent][session]") {
  std::vector<std::vector<Instant>> all;
  for (const std::uint64_t seed : {1U, 2U}) {
    SessionFixture fixture(seed);
    fixture.step(TimePassed{});
    const auto* hello = fixture.last_sent<Hello>();
    REQUIRE(hello != nullptr);
    CHECK(hello->name == "ada");
    CHECK(hello->software == "test 1.0");
    CHECK(hello->protocol_min == kProtocolOldest);
    CHECK(hello->protocol_max == kProtocol);
    CHECK(hello->run == RunId{0});
    CHECK_FALSE(hello->ready);

    Instant before = fixture.sent_at.at(0);
    fixture.pass(std::chrono::minutes(10));
    CHECK(fixture.count_sent<Hello>() == fixture.sent.size());
    double wait = 0.2;
    for (const Instant at : fixture.sent_at) {
      CHECK(waited_s(before, at) >= 0.75 * wait - 1e-4);
      CHECK(waited_s(before, at) <= 1.25 * wait + 1e-4);
      wait = std::min(1.5 * wait, 30.0);
      before = at;
    }
    CHECK(wait == 30);
    // Never given up: the board may have been switched on before the coordinator.
    CHECK(waited_s(before, fixture.now) < 37.6);
    CHECK(fixture.warned("no answer from the coordinator"));
    CHECK(fixture.session().status_line() == "looking for the coordinator");
    all.push_back(fixture.sent_at);
  }
  CHECK(all[0] != all[1]);  // many boards do not come back in one instant
}

TEST_CASE("an agent joins, loads its data, reports this, and trains when the run begins",
          "[agent][session]") {
  SessionFixture fixture;
  fixture.step(TimePassed{});
  fixture.welcome(0, false);
  CHECK(fixture.loads == 1);
  CHECK(fixture.session().status_line() == "loading data");
  fixture.welcome(0, false);  // of a repeated hello
  CHECK(fixture.loads == 1);
  CHECK(fixture.sent.empty());
  fixture.load();
  const auto* hello = fixture.last_sent<Hello>();
  REQUIRE(hello != nullptr);
  CHECK(hello->ready);
  CHECK(hello->data.samples == 120);
  CHECK(hello->data.mean.size() == 6);
  fixture.welcome(0, false);  // others are missing
  CHECK_FALSE(fixture.training.has_value());
  CHECK(fixture.session().status_line() == "waiting for the run to begin");
  fixture.welcome(0);
  CHECK(fixture.told_normalisations == std::vector<Normalisation>{fixture.normalisation});
  REQUIRE(fixture.training.has_value());
  CHECK(*fixture.training == RoundId{0});
  CHECK(fixture.in_step());
}

TEST_CASE("an agent joins even if any one message is lost", "[agent][session]") {
  SessionFixture fixture;
  fixture.step(TimePassed{});  // this hello is lost
  fixture.pass(milliseconds(400));
  CHECK(fixture.count_sent<Hello>() >= 1);
  fixture.welcome(0, false);
  fixture.load();  // the hello that says "ready" is lost
  CHECK(fixture.last_sent<Hello>() != nullptr);
  fixture.beat(0, Activity::Loading, false);
  REQUIRE(fixture.last_sent<Hello>() != nullptr);
  CHECK(fixture.last_sent<Hello>()->ready);
  fixture.beat(0, Activity::Waiting, false);  // it came, and others are waited for
  CHECK(fixture.sent.empty());
  fixture.beat(4, Activity::Idle, false);  // the welcome into the begun run is lost
  REQUIRE(fixture.last_sent<Hello>() != nullptr);
  CHECK(fixture.last_sent<Hello>()->ready);
  fixture.welcome(0);
  CHECK(fixture.training.has_value());
  // The coordinator forgot that our data are ready (our old hello reached it once more): told
  // again.
  fixture.beat(0, Activity::Loading, false);
  REQUIRE(fixture.last_sent<Hello>() != nullptr);
  CHECK(fixture.last_sent<Hello>()->ready);
}

TEST_CASE("an invalid job ends the agent with its error", "[agent][session]") {
  SessionFixture fixture;
  fixture.step(TimePassed{});
  fixture.job_text = "seed = 'x'";
  fixture.welcome(0, false);
  REQUIRE(fixture.exit.has_value());
  CHECK(fixture.exit->ending == Ending::BadJob);
  CHECK(fixture.exit->text.find("seed") != std::string::npos);
  fixture.step(TimePassed{});
  CHECK(fixture.actions.empty());
}

TEST_CASE("a welcome without a job is one that cannot be read", "[agent][session]") {
  SessionFixture fixture;
  fixture.job_text.clear();
  fixture.step(TimePassed{});
  fixture.welcome(0, false);
  REQUIRE(fixture.exit);
  CHECK(fixture.exit->ending == Ending::BadJob);
}

TEST_CASE("data that cannot be loaded end the agent, and the coordinator receives the reason",
          "[agent][session]") {
  SessionFixture fixture;
  fixture.step(TimePassed{});
  fixture.welcome(0, false);
  fixture.step(DataFailed{{ErrorKind::Missing, "/data/digits.csv: no such file"}});
  REQUIRE(fixture.last_sent<Goodbye>() != nullptr);
  CHECK(fixture.last_sent<Goodbye>()->reason == GoodbyeReason::Failed);
  CHECK(fixture.last_sent<Goodbye>()->text == "a data file is missing; see the board's log");
  CHECK(fixture.last_sent<Goodbye>()->hindrance == Hindrance::MissingFile);
  REQUIRE(fixture.exit.has_value());
  CHECK(fixture.exit->ending == Ending::BadData);
  CHECK(fixture.exit->text == "/data/digits.csv: no such file");
}

TEST_CASE("a trainer that fails ends the agent, and the coordinator receives the reason",
          "[agent][session]") {
  SessionFixture fixture;
  fixture.join();
  fixture.step(TrainerFailed{{Cause::TrainerExitedTooOften,
                              "the trainer failed 4 times in a row, with exit code 1",
                              {4, 1}}});
  REQUIRE(fixture.last_sent<Goodbye>() != nullptr);
  CHECK(fixture.last_sent<Goodbye>()->reason == GoodbyeReason::Failed);
  CHECK(fixture.last_sent<Goodbye>()->text ==
        "the trainer failed 4 times in a row, with exit code 1");
  REQUIRE(fixture.exit.has_value());
  CHECK(fixture.exit->ending == Ending::TrainerFailed);
}

TEST_CASE("a coordinator of another protocol ends the agent with both versions named",
          "[agent][session]") {
  SessionFixture fixture;
  fixture.step(TimePassed{});
  Welcome welcome;
  welcome.protocol = kProtocol + 7;
  fixture.hear(welcome);
  REQUIRE(fixture.exit.has_value());
  CHECK(fixture.exit->ending == Ending::Refused);
  CHECK(fixture.exit->text.find("protocol " + std::to_string(kProtocol + 7)) != std::string::npos);
  CHECK(fixture.exit->text.find(std::to_string(kProtocolOldest) + " to " +
                                std::to_string(kProtocol)) != std::string::npos);

  for (const auto reason :
       {RefusalReason::Protocol, RefusalReason::DataMismatch, RefusalReason::Malformed}) {
    SessionFixture refused;
    refused.step(TimePassed{});
    refused.refuse(reason, 0, "what is wrong");
    REQUIRE(refused.exit.has_value());
    CHECK(refused.exit->ending == Ending::Refused);
    CHECK(refused.exit->text == std::string(to_string(reason)) + ": what is wrong");
  }
}

TEST_CASE("a taken name is tried again for a while and then given up", "[agent][session]") {
  SessionFixture fixture;
  const Instant started = fixture.now;
  fixture.step(TimePassed{});
  int refusals = 0;
  while (!fixture.exit && refusals < 100) {
    fixture.refuse(RefusalReason::NameTaken);
    ++refusals;
    if (fixture.exit) break;
    const Instant next = fixture.session().deadline();
    fixture.pass(next - fixture.now);
    CHECK(fixture.count_sent<Hello>() == 1);
  }
  REQUIRE(fixture.exit.has_value());
  CHECK(fixture.exit->ending == Ending::Refused);
  CHECK(fixture.exit->text.find("name taken") != std::string::npos);
  CHECK(fixture.warned("the coordinator does not admit this board (name taken"));
  CHECK_FALSE(fixture.warned("no answer"));
  // Long enough for the old session of a board that was switched off and on to be taken for dead.
  CHECK(fixture.now - started >= std::chrono::minutes(1));
  CHECK(fixture.now - started < std::chrono::minutes(3));

  // An old session that dies in between: the board is let in, and counts from the start next time.
  SessionFixture lucky;
  lucky.step(TimePassed{});
  const auto refuse_often = [&lucky] {
    for (int i = 0; i < 11; ++i) {
      lucky.refuse(RefusalReason::NameTaken);
      lucky.pass(lucky.session().deadline() - lucky.now);
    }
  };
  refuse_often();
  lucky.welcome(0, false);
  refuse_often();
  CHECK_FALSE(lucky.exit.has_value());

  // Refusals that arrive many times over are no reason to hurry.
  SessionFixture repeated;
  repeated.step(TimePassed{});
  for (int i = 0; i < 100; ++i) repeated.refuse(RefusalReason::NameTaken);
  CHECK_FALSE(repeated.exit.has_value());
}

TEST_CASE("a coordinator that slept and answers many hellos at once has answered one",
          "[agent][session]") {
  SessionFixture fixture;
  fixture.step(TimePassed{});
  for (int sleep = 0; sleep < 6; ++sleep) {
    fixture.pass(std::chrono::seconds(40));
    for (int answer = 0; answer < 8; ++answer) fixture.refuse(RefusalReason::NameTaken);
    CHECK_FALSE(fixture.exit.has_value());
  }
}

TEST_CASE("heartbeats continue during all activities of the board", "[agent][session]") {
  SessionFixture fixture;
  fixture.step(TimePassed{});
  fixture.welcome(0, false);
  const auto beats_are = [&fixture](Activity activity) {
    // The coordinator answers now and then, and the board does nothing but what it does.
    std::vector<Instant> at;
    for (int i = 0; i < 20; ++i) {
      fixture.pass(std::chrono::seconds(2));
      for (std::size_t m = 0; m < fixture.sent.size(); ++m)
        if (const auto* beat = std::get_if<Heartbeat>(&fixture.sent[m])) {
          CHECK(beat->activity == activity);
          at.push_back(fixture.sent_at[m]);
        }
      fixture.beat(0, activity == Activity::Loading ? Activity::Loading : Activity::Idle);
    }
    for (std::size_t i = 1; i < at.size(); ++i) {
      CHECK(seconds(at[i] - at[i - 1]) >= 0.75 * seconds(fixture.job.round.heartbeat) - 1e-4);
      CHECK(seconds(at[i] - at[i - 1]) <= 1.25 * seconds(fixture.job.round.heartbeat) + 1e-4);
    }
    CHECK(at.size() >= 30);
  };
  beats_are(Activity::Loading);
  fixture.load();
  fixture.welcome(0);
  beats_are(Activity::Training);
  fixture.trained();
  beats_are(Activity::Idle);
}

TEST_CASE("after silence an agent rejoins over a new connection", "[agent][session]") {
  SessionFixture fixture;
  fixture.join_and_vote();
  fixture.beat(0);
  const Instant heard = fixture.now;
  fixture.pass(fixture.job.round.silence - Duration(1));
  CHECK(fixture.reconnects == 0);
  fixture.pass(Duration(1));
  CHECK(fixture.reconnects == 1);
  REQUIRE(fixture.last_sent<Hello>() != nullptr);
  CHECK(fixture.last_sent<Hello>()->run == kAgentRun);
  CHECK(fixture.last_sent<Hello>()->next_round == RoundId{0});
  CHECK(fixture.last_sent<Hello>()->digest == fixture.other.at(0).digest());
  CHECK(seconds(fixture.now - heard) == Approx(seconds(fixture.job.round.silence)));
  // Back, and its vote is said again: the coordinator may have lost it.
  fixture.welcome(0);
  REQUIRE(fixture.last_sent<Hello>() != nullptr);
  CHECK(fixture.last_sent<Hello>()->ready);
  fixture.welcome(0);
  CHECK(fixture.votes.size() == 2);
  CHECK(fixture.vote_signs[0] == fixture.vote_signs[1]);
  CHECK_FALSE(fixture.training.has_value());
}

TEST_CASE("a vote that is too long for a slow link is named as the cause of silence",
          "[agent][session]") {
  SessionFixture fixture;
  fixture.join_and_vote();
  for (int silence = 0; silence < 3; ++silence) {
    CHECK(fixture.warned("raise round.silence_s") == (silence >= 2));
    fixture.pass(fixture.job.round.silence);
    fixture.welcome(0);
    fixture.welcome(0);
  }
  // An empty link is no slow one.
  SessionFixture quiet;
  quiet.join();
  for (int silence = 0; silence < 3; ++silence) {
    quiet.pass(quiet.job.round.silence);
    quiet.welcome(0);
    quiet.welcome(0);
  }
  CHECK_FALSE(quiet.warned("raise round.silence_s"));
}

TEST_CASE("updates show that the connection works", "[agent][session]") {
  SessionFixture fixture;
  fixture.join();
  for (std::uint64_t round = 0; round < 30; ++round) {
    fixture.pass(std::chrono::seconds(1));
    fixture.hear(Update{});
  }
  CHECK(fixture.reconnects == 0);
}

TEST_CASE("an agent that the coordinator does not know sends another hello on the same connection",
          "[agent][session]") {
  SessionFixture fixture;
  fixture.join_and_vote();
  for (const auto reason : {RefusalReason::UnknownPeer, RefusalReason::WrongRun}) {
    fixture.refuse(reason);
    REQUIRE(fixture.last_sent<Hello>() != nullptr);
    // Its data are said to be ready when it is known for which job.
    CHECK_FALSE(fixture.last_sent<Hello>()->ready);
    fixture.refuse(reason);  // of another message that was under way
    CHECK(fixture.sent.empty());
    fixture.welcome(0);
    REQUIRE(fixture.last_sent<Hello>() != nullptr);
    CHECK(fixture.last_sent<Hello>()->ready);
    fixture.welcome(0);
    CHECK(fixture.votes.back().round == RoundId{0});
  }
  CHECK(fixture.votes.size() == 3);
  CHECK(fixture.reconnects == 0);
  CHECK(fixture.loads == 1);
}

TEST_CASE("a changed job is loaded before the summary of the data is sent", "[agent][session]") {
  SessionFixture fixture;
  fixture.join_and_vote(3);
  CHECK(fixture.told_normalisations.size() == 1);
  fixture.refuse(RefusalReason::UnknownPeer);
  // The operator began another run of a changed job over the same data.
  fixture.job.training.batch = 8;
  fixture.job_text = canonical_text(fixture.job);
  fixture.run = RunId{kAgentRun.value + 1};
  fixture.welcome(0);
  CHECK(fixture.loads == 2);
  CHECK(fixture.count_sent<Hello>() == 0);
  fixture.load();
  REQUIRE(fixture.last_sent<Hello>() != nullptr);
  CHECK(fixture.last_sent<Hello>()->ready);
  fixture.welcome(0);
  CHECK(fixture.round() == 0);
  REQUIRE(fixture.training.has_value());
  // The new learner has to be told, although the values are those of before.
  CHECK(fixture.told_normalisations.size() == 2);
  fixture.trained();
  CHECK(fixture.votes.back().run == fixture.run);
  CHECK(fixture.votes.back().round == RoundId{0});
}

TEST_CASE("a changed job waits for the gradient that is under way", "[agent][session]") {
  SessionFixture fixture;
  fixture.join();
  REQUIRE(fixture.training.has_value());
  fixture.refuse(RefusalReason::UnknownPeer);
  const std::string old_text = fixture.job_text;
  fixture.job.seed = 77;
  fixture.job_text = canonical_text(fixture.job);
  fixture.run = RunId{kAgentRun.value + 1};
  fixture.welcome(0);
  CHECK(fixture.loads == 1);
  fixture.trained();  // of the old run: nobody is sent its vote
  CHECK(fixture.votes.empty());
  fixture.pass(std::chrono::seconds(40));
  REQUIRE(fixture.last_sent<Hello>() != nullptr);
  fixture.welcome(0);
  CHECK(fixture.loads == 2);
}

TEST_CASE("a job that changes while data are loaded is loaded after them", "[agent][session]") {
  SessionFixture fixture;
  fixture.step(TimePassed{});
  fixture.welcome(0, false);
  fixture.refuse(RefusalReason::UnknownPeer);
  fixture.job.seed = 77;
  fixture.job_text = canonical_text(fixture.job);
  fixture.welcome(0, false);
  CHECK(fixture.loads == 1);
  fixture.load();  // of the old job: not announced
  for (const auto& message : fixture.sent)
    if (const auto* hello = std::get_if<Hello>(&message)) CHECK_FALSE(hello->ready);
  fixture.pass(std::chrono::seconds(40));
  REQUIRE(fixture.last_sent<Hello>() != nullptr);
  CHECK_FALSE(fixture.last_sent<Hello>()->ready);
  fixture.welcome(0, false);
  CHECK(fixture.loads == 2);
  fixture.load();
  REQUIRE(fixture.last_sent<Hello>() != nullptr);
  CHECK(fixture.last_sent<Hello>()->ready);
}

TEST_CASE("a new run of the same job starts from the beginning, momentum included",
          "[agent][session]") {
  for (const bool while_training : {false, true}) {
    SessionFixture fixture;
    fixture.join_and_vote(2);
    if (while_training) {
      fixture.update(2);
      REQUIRE(fixture.training.has_value());
    }
    fixture.refuse(RefusalReason::UnknownPeer);
    fixture.run = RunId{kAgentRun.value + 1};
    fixture.welcome(0);
    fixture.welcome(0);
    if (while_training) {
      CHECK(fixture.round() == 3);  // a thread reads it
      fixture.trained();
      fixture.beat(0, Activity::Idle, false);
      REQUIRE(fixture.last_sent<Hello>() != nullptr);
      fixture.welcome(0);
    }
    // The learner remembers the other run: it is made anew before anything is trained.
    CHECK(fixture.loads == 2);
    CHECK_FALSE(fixture.training.has_value());
    fixture.load();
    fixture.welcome(0);
    CHECK(fixture.round() == 0);
    CHECK(fixture.in_step());
    fixture.trained();
    CHECK(fixture.votes.back().run == fixture.run);
    CHECK(fixture.votes.back().round == RoundId{0});
    fixture.update(0);
    CHECK(fixture.round() == 1);
    CHECK(fixture.loads == 2);
  }
}

TEST_CASE("a stopped agent sends a goodbye if it has a connection", "[agent][session]") {
  SessionFixture alone;
  alone.step(TimePassed{});
  alone.step(StopRequested{});
  CHECK(alone.sent.empty());
  REQUIRE(alone.exit.has_value());
  CHECK(alone.exit->ending == Ending::Stopped);

  SessionFixture fixture;
  fixture.join_and_vote(2);
  fixture.session().set_traffic(1000, 2000);
  fixture.step(StopRequested{});
  const auto* goodbye = fixture.last_sent<Goodbye>();
  REQUIRE(goodbye != nullptr);
  CHECK(goodbye->reason == GoodbyeReason::Stopped);
  CHECK(goodbye->run == kAgentRun);
  CHECK(goodbye->round == RoundId{2});
  CHECK(goodbye->digest == fixture.other.at(2).digest());
  CHECK(goodbye->bytes_sent == 1000);
  CHECK(goodbye->bytes_received == 2000);
  REQUIRE(fixture.exit.has_value());
  CHECK(fixture.exit->ending == Ending::Stopped);
  fixture.step(StopRequested{});
  fixture.pass(std::chrono::hours(1));
  CHECK(fixture.actions.empty());
}

}  // namespace signet
