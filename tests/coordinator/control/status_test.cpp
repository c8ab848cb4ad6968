#include <map>

#include "coordinator/control/protocol.hpp"
#include "tests/coordinator/round/round_fixture.hpp"

namespace signet {
namespace control_status_test {

using test::RoundFixture;

StatusAnswer status_of(RoundFixture& fixture) {
  RunFigures figures;
  figures.quality.score.accuracy = 0.5;
  figures.bytes_up = 10;
  figures.bytes_down = 20;
  figures.uptime = std::chrono::seconds(7);
  return answer_status(fixture.machine(), figures, fixture.now);
}

Job patient_job() {
  Job job = test::round_job();
  job.name = "patient";
  job.round.quorum = 2;
  job.round.silence = std::chrono::hours(1);
  return job;
}

RoundFixture voting_fixture(Job job = patient_job()) {
  RoundFixture fixture(std::move(job));
  fixture.join_all({"ada", "bob", "cid"});
  return fixture;
}

void leave(RoundFixture& fixture, const std::string& name) {
  fixture.tell(RoundFixture::peer_of(name),
               Goodbye{test::kRoundRun, GoodbyeReason::Stopped, "off", {}, 0, 0, 0});
}

TEST_CASE("the status of a run that has not begun shows the number of missing agents",
          "[coordinator][control]") {
  RoundFixture fixture(patient_job());
  StatusAnswer status = status_of(fixture);
  CHECK(status.job == "patient");
  CHECK(status.run == "000051676e657421");
  CHECK(status.state == RunStatus::Waiting);
  CHECK(status.waiting == "waiting for 3 more agents");
  CHECK(status.agents_wanted == 3);
  CHECK(status.quorum == 2);
  CHECK_FALSE(status.deadline_s);
  CHECK_FALSE(status.rate);
  CHECK_FALSE(status.train_loss);
  CHECK(status.test.accuracy == 0.5);
  CHECK(status.bytes_up == 10);
  CHECK(status.bytes_down == 20);
  CHECK(status.uptime_s == 7);
  CHECK(status.ended.empty());

  fixture.join("ada");
  fixture.tell(RoundFixture::peer_of("bob"), RoundFixture::hello_of("bob", false));
  status = status_of(fixture);
  CHECK(status.agents_known == 2);
  CHECK(status.agents_live == 2);
  CHECK(status.agents_ready == 1);
  CHECK(status.waiting == "waiting for 2 more agents (1 is loading its data)");
  fixture.join("bob");
  CHECK(status_of(fixture).waiting == "waiting for 1 more agent");
}

TEST_CASE("the result names a board that set the pace or missed many rounds",
          "[coordinator][control]") {
  Job job = patient_job();
  job.stop.rounds = 20;
  RoundFixture fixture = voting_fixture(job);
  leave(fixture, "cid");
  for (int round = 0; round < 20; ++round) {
    CHECK(status_of(fixture).slow_boards.empty());
    fixture.pass(std::chrono::milliseconds(100));
    fixture.vote("ada");
    fixture.pass(std::chrono::milliseconds(400));
    fixture.vote("bob");
  }
  CHECK(status_of(fixture).slow_boards ==
        std::vector<std::string>{"'bob' set the pace: the others waited 8 s of 10 s for it",
                                 "'cid' missed 20 of 20 rounds"});
}

TEST_CASE("evaluations by boards are shown for each class and each board",
          "[coordinator][control]") {
  Job job = test::round_job(2);
  job.evaluate.every = 1;
  job.evaluate.holdout = 0.1;
  job.data.classes = job.model.outputs = 2;
  job.data.class_names = {"off", "on\x1b[2J"};
  RoundFixture fixture(job);
  const std::map<std::string, std::uint32_t> right{{"ada", 10}, {"bob", 4}};
  for (const auto& [name, correct] : right) {
    fixture.tell(RoundFixture::peer_of(name), RoundFixture::hello_of(name, false));
    Hello ready = RoundFixture::hello_of(name, true);
    ready.data.held_out = 20;
    fixture.tell(RoundFixture::peer_of(name), ready);
  }
  CHECK(status_of(fixture).holdout_boards == 0);
  for (const auto& [name, correct] : right) fixture.vote(name);
  for (const auto& [name, correct] : right)
    fixture.tell(
        RoundFixture::peer_of(name),
        Holdout{test::kRoundRun,
                RoundId{1},
                fixture.machine().replica().digest(),
                {20, 10U + correct, 10, {10, 10}, {10, correct}, {10, 0, 10 - correct, correct}}});
  const StatusAnswer status = status_of(fixture);
  CHECK(status.holdout_boards == 2);
  CHECK(status.holdout.accuracy == Approx(0.85));
  CHECK(status.holdout.loss == Approx(0.5));
  CHECK(status.holdout_worst_board == "bob");
  CHECK(status.holdout_worst.accuracy == Approx(0.7));
  REQUIRE(status.holdout_classes.size() == 2);
  CHECK(status.holdout_classes[0].name == "off");
  CHECK(status.holdout_classes[0].accuracy == 1);
  CHECK(status.holdout_classes[0].taken_for.empty());
  CHECK(status.holdout_classes[1].name.find('\x1b') == std::string::npos);
  CHECK(status.holdout_classes[1].samples == 20);
  CHECK(status.holdout_classes[1].accuracy == Approx(0.7));
  CHECK(status.holdout_classes[1].taken_for == "off");
  const AgentsAnswer agents = answer_agents(fixture.machine(), nullptr, "", fixture.now);
  REQUIRE(agents.agents.size() == 2);
  CHECK(agents.agents[0].holdout.accuracy == Approx(1));
  CHECK(agents.agents[1].holdout.accuracy == Approx(0.7));
  CHECK(agents.agents[1].holdout_samples == 20);
  // Through JSON and back, as an operator's program gets it.
  const std::string answer =
      answer_question(status_question(), fixture.machine(), nullptr, {}, fixture.now);
  const auto read = read_status(answer);
  REQUIRE(read);
  CHECK(read->holdout_classes.at(1).taken_for == "off");
}

TEST_CASE("the worst board is that of the same evaluation as the mean", "[coordinator][control]") {
  Job job = test::round_job(2);
  job.evaluate.every = 1;
  job.evaluate.holdout = 0.1;
  job.round.quorum = 1;
  job.data.classes = job.model.outputs = 2;
  RoundFixture fixture(job);
  for (const std::string name : {"ada", "bob"}) {
    Hello ready = RoundFixture::hello_of(name, true);
    ready.data.held_out = 10;
    fixture.tell(RoundFixture::peer_of(name), ready);
  }
  const auto evaluate = [&](const std::string& name, std::uint32_t correct) {
    fixture.tell(RoundFixture::peer_of(name),
                 Holdout{test::kRoundRun,
                         fixture.open(),
                         fixture.machine().replica().digest(),
                         {10, correct, 1, {10, 0}, {correct, 0}, {correct, 10 - correct, 0, 0}}});
  };
  const auto check_worst = [&](const std::string& name, double accuracy) {
    CHECK(status_of(fixture).holdout_worst_board == name);
    CHECK(status_of(fixture).holdout_worst.accuracy == Approx(accuracy));
  };
  for (const std::string name : {"ada", "bob"}) fixture.vote(name);
  evaluate("ada", 6);
  evaluate("bob", 2);

  SECTION("while the next one is incomplete, also under a new name") {
    for (const std::string name : {"ada", "bob"}) fixture.vote(name);
    evaluate("bob", 8);
    fixture.step(AgentRenamed{"bob", "cid"});
    check_worst("cid", 0.2);
    evaluate("ada", 9);
    check_worst("cid", 0.8);
  }
  SECTION("after a board has left") {
    fixture.step(AgentRevoked{"bob"});
    fixture.vote("ada");
    evaluate("ada", 9);
    check_worst("ada", 0.9);
    for (const AgentAnswer& agent :
         answer_agents(fixture.machine(), nullptr, "", fixture.now).agents)
      CHECK(agent.holdout.known() == (agent.name == "ada"));
  }
}

TEST_CASE("the status shows how much the agents' losses differ, once this is known",
          "[coordinator][control]") {
  for (const Distribution distribution : {Distribution::Equal, Distribution::Auto}) {
    Job job = patient_job();
    job.distribution = distribution;
    RoundFixture fixture = voting_fixture(job);
    const std::map<std::string, float> losses{{"ada", 0.2F}, {"bob", 0.4F}, {"cid", 0.6F}};
    Rng rng(4);
    for (int round = 0; round < 100; ++round) {
      CHECK(status_of(fixture).loss_ratio.has_value() == (round >= 50));
      const SignVector signs = test::random_signs(test::kRoundDimension, fixture.open().value);
      for (const auto& [name, loss] : losses) {
        Vote vote = fixture.vote_of(signs);
        vote.samples = 10;
        vote.loss = loss + static_cast<float>(0.05 * rng.normal());
        fixture.tell(RoundFixture::peer_of(name), vote);
      }
    }
    // The variance of 0.2, 0.4 and 0.6 is 0.04; chance leaves 0.05^2, and each agent has said that
    // it has ten samples, all of which the batch of a loss takes.
    CHECK(*status_of(fixture).loss_ratio == Approx(0.04 / (0.05 * 0.05)).epsilon(0.3));
  }
}

TEST_CASE("the status of an open round shows awaited agents, answers and the deadline",
          "[coordinator][control]") {
  RoundFixture fixture = voting_fixture();
  StatusAnswer status = status_of(fixture);
  CHECK(status.state == RunStatus::Collecting);
  CHECK(status.round == 0);
  CHECK(status.rounds == fixture.job().stop.rounds);
  CHECK(status.awaited == std::vector<std::string>{"ada", "bob", "cid"});
  CHECK(status.waiting == "waiting for the votes of ada, bob, cid");
  CHECK(*status.deadline_s == 20);

  fixture.pass(std::chrono::seconds(5));
  fixture.vote("ada");
  fixture.abstain("bob");
  status = status_of(fixture);
  CHECK(status.votes == 1);
  CHECK(status.answers == 2);
  CHECK(status.awaited_count == 1);
  CHECK(status.waiting == "waiting for the vote of cid");
  CHECK(*status.deadline_s == 15);

  fixture.vote("cid");
  status = status_of(fixture);
  CHECK(status.round == 1);
  CHECK(*status.rate == 0.25);
  CHECK(*status.train_loss == Approx(0.5));
  CHECK(status.votes == 0);
}

TEST_CASE("messages are refused by reason, those of strangers as well", "[coordinator][control]") {
  RoundFixture fixture = voting_fixture();
  CHECK(status_of(fixture).refused.empty());
  fixture.step(PeerGarbage{"a stranger", "noise"});
  fixture.step(PeerGarbage{RoundFixture::peer_of("ada"), "noise"});
  fixture.vote("nobody");
  fixture.beat("nobody");
  Vote other = fixture.vote_of(SignVector());
  other.run = RunId{1};
  fixture.tell(RoundFixture::peer_of("bob"), other);
  RunFigures figures;
  figures.unframed = 5;
  const std::map<std::string, std::uint64_t> expected{
      {"malformed", 7}, {"not joined", 2}, {"another run", 1}};
  CHECK(answer_status(fixture.machine(), figures, fixture.now).refused == expected);
}

TEST_CASE("a large fleet is awaited by its first names and a number", "[coordinator][control]") {
  Job job = patient_job();
  job.round.agents = 20;
  RoundFixture fixture(job);
  for (int i = 0; i < 20; ++i) fixture.join("board-" + std::to_string(10 + i));
  const StatusAnswer status = status_of(fixture);
  CHECK(status.awaited_count == 20);
  CHECK(status.awaited.size() == kAwaitedNamesMax);
  CHECK(status.waiting == "waiting for the votes of board-10, board-11, board-12 and 17 more");
}

TEST_CASE("a round without a quorum shows the number of missing votes", "[coordinator][control]") {
  Job job = patient_job();
  job.round.quorum = 3;
  RoundFixture fixture = voting_fixture(job);
  fixture.vote("ada");
  for (const char* name : {"bob", "cid"}) leave(fixture, name);
  const StatusAnswer status = status_of(fixture);
  CHECK(status.awaited_count == 0);
  CHECK(status.waiting == "waiting for 2 more votes: the quorum is 3");
  leave(fixture, "ada");
  CHECK(status_of(fixture).waiting == "no agent is connected: waiting for agents to come back");
}

TEST_CASE("a round that waits for paused agents shows this", "[coordinator][control]") {
  RoundFixture fixture = voting_fixture(patient_job());
  for (const char* name : {"ada", "bob", "cid"}) fixture.pause(name);
  const StatusAnswer status = status_of(fixture);
  CHECK(status.votes == 0);
  CHECK(status.answers == 3);
  CHECK(status.waiting ==
        "waiting for 2 more votes: the quorum is 2; paused: 3 agents (ada: too hot (82 C))");
}

TEST_CASE("a restarted coordinator shows that it waits for known agents",
          "[coordinator][control]") {
  Job job = patient_job();
  job.round.rejoin = std::chrono::seconds(30);
  RoundFixture fixture(job, test::restarted_state(5, {"ada", "bob"}));
  const StatusAnswer status = status_of(fixture);
  CHECK(status.state == RunStatus::Collecting);
  CHECK(status.round == 5);
  CHECK(status.waiting == "waiting for 2 agents from before the restart, for 30 s at most");
  CHECK(*status.deadline_s == 30);
}

TEST_CASE("a completed run shows its reason and the agents without a goodbye",
          "[coordinator][control]") {
  Job job = patient_job();
  job.stop.rounds = 1;
  RoundFixture fixture = voting_fixture(job);
  for (const char* name : {"ada", "bob", "cid"}) fixture.vote(name);
  StatusAnswer status = status_of(fixture);
  CHECK(status.state == RunStatus::Ending);
  CHECK(status.ended == "1 round done");
  CHECK(status.waiting == "waiting for 3 agents to confirm the final model");
  CHECK_FALSE(status.deadline_s);
  fixture.step(StopRequested{});
  status = status_of(fixture);
  CHECK(status.state == RunStatus::Ended);
  CHECK(status.waiting.empty());
}

}  // namespace control_status_test
}  // namespace signet
