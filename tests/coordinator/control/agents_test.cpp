#include "coordinator/control/answer.hpp"
#include "tests/coordinator/round/round_fixture.hpp"

namespace signet {
namespace control_agents_test {

using std::chrono::seconds;
using test::kRoundDimension;
using test::random_signs;
using test::RoundFixture;

const std::vector<std::string> kNames{"ada", "bob", "cid"};

AgentAnswer agent_of(RoundFixture& fixture, const std::string& name) {
  for (const auto& agent : answer_agents(fixture.machine(), nullptr, "", fixture.now).agents)
    if (agent.name == name) return agent;
  FAIL("no agent " << name);
  throw;
}

/// Lets time pass while agents show themselves.
void live(RoundFixture& fixture, Duration time, const std::vector<std::string>& names = kNames) {
  for (Duration passed{}; passed < time; passed += seconds(1)) {
    fixture.pass(seconds(1));
    for (const auto& name : names) fixture.beat(name);
  }
}

/// The first round is done, each in a tenth of a second: rounds have a deadline of 2 s now.
RoundFixture voting_fixture(Job job = test::round_job()) {
  RoundFixture fixture(std::move(job));
  fixture.join_all(kNames);
  fixture.pass(std::chrono::milliseconds(100));
  for (const auto& name : kNames) fixture.vote(name);
  REQUIRE(fixture.open() == RoundId{1});
  return fixture;
}

TEST_CASE("answers show the state of agents, from loading to voting", "[coordinator][control]") {
  RoundFixture fixture;
  fixture.tell(RoundFixture::peer_of("ada"), RoundFixture::hello_of("ada", false));
  CHECK(agent_of(fixture, "ada").state == AgentState::Loading);
  CHECK(agent_of(fixture, "ada").findings.samples == 0);
  fixture.join("ada");
  CHECK(agent_of(fixture, "ada").state == AgentState::Ready);
  CHECK(agent_of(fixture, "ada").findings.samples == 10);
  fixture.join_all({"bob", "cid"});
  CHECK(agent_of(fixture, "ada").state == AgentState::Voting);
  CHECK_FALSE(agent_of(fixture, "ada").response_s);
  CHECK_FALSE(agent_of(fixture, "ada").mismatch);
  fixture.join("dan");  // No round waits for it before it has voted.
  CHECK(agent_of(fixture, "dan").state == AgentState::Ready);
}

TEST_CASE("an agent's figures are those of its member", "[coordinator][control]") {
  RoundFixture fixture = voting_fixture();
  fixture.pass(std::chrono::milliseconds(500));
  const AgentAnswer ada = agent_of(fixture, "ada");
  CHECK(*ada.heard_s == Approx(0.5));
  CHECK(ada.votes == 1);
  CHECK(ada.abstentions == 0);
  CHECK(ada.late == 0);
  CHECK(ada.weight == 1);
  CHECK(*ada.response_s == Approx(0.1));
  CHECK(*ada.mismatch == fixture.member("ada").statistics.mismatch());
  CHECK_FALSE(ada.wrong_signs);
  CHECK(ada.refused.empty());
  CHECK(ada.remark.empty());
}

TEST_CASE("an abstention is shown with its reason until the next vote", "[coordinator][control]") {
  RoundFixture fixture = voting_fixture();
  fixture.abstain("bob");
  AgentAnswer bob = agent_of(fixture, "bob");
  CHECK(bob.state == AgentState::Abstaining);
  CHECK(bob.abstentions == 1);
  CHECK(bob.last_abstention == "loss is NaN");
  CHECK(bob.remark == "abstained: loss is NaN");
  fixture.vote("ada");
  fixture.vote("cid");
  fixture.vote("bob");
  bob = agent_of(fixture, "bob");
  CHECK(bob.state == AgentState::Voting);
  CHECK(bob.last_abstention == "loss is NaN");
  CHECK(bob.remark.empty());
}

TEST_CASE("an agent that rounds close without is late, often late and always late",
          "[coordinator][control]") {
  RoundFixture fixture = voting_fixture();
  const auto late_round = [&fixture] {
    const SignVector signs = random_signs(kRoundDimension, fixture.open().value);
    const Vote stale = fixture.vote_of(signs);
    // The others need a second for a round, which makes deadlines of 3 s.
    for (int second = 0; second < 6; ++second) {
      fixture.vote("ada");
      fixture.vote("bob");
      live(fixture, seconds(1));
    }
    fixture.tell(RoundFixture::peer_of("cid"), stale);
  };
  late_round();
  CHECK(agent_of(fixture, "cid").state == AgentState::Late);
  CHECK(agent_of(fixture, "cid").late == 1);
  CHECK(agent_of(fixture, "cid").refused.at("late vote") == 1);
  late_round();
  late_round();
  CHECK(agent_of(fixture, "cid").remark == "often late");
  for (int i = 0; i < 6; ++i) late_round();
  CHECK(agent_of(fixture, "cid").remark == "always late");
  CHECK(agent_of(fixture, "ada").remark.empty());
  fixture.vote("cid");
  CHECK(agent_of(fixture, "cid").state == AgentState::Voting);
}

TEST_CASE("an agent that sends heartbeats but no votes has a remark", "[coordinator][control]") {
  RoundFixture fixture = voting_fixture();
  fixture.vote("ada");
  fixture.vote("bob");
  live(fixture, seconds(8));
  CHECK(agent_of(fixture, "cid").remark == "is connected, but has not voted for 8 s");
}

TEST_CASE("silence, loss and leaving are three things", "[coordinator][control]") {
  RoundFixture fixture = voting_fixture();
  live(fixture, seconds(4), {"ada", "bob"});
  CHECK(agent_of(fixture, "cid").remark == "silent for 4 s");
  live(fixture, seconds(36), {"ada", "bob"});
  CHECK(agent_of(fixture, "cid").state == AgentState::Lost);
  CHECK(*agent_of(fixture, "cid").heard_s == Approx(40));
  CHECK(agent_of(fixture, "cid").remark == "lost 40 s ago");
  CHECK(answer_agents(fixture.machine(), nullptr, "bob", fixture.now, true).agents.at(0).remark ==
        "lost in round 1");

  fixture.tell(RoundFixture::peer_of("bob"),
               Goodbye{test::kRoundRun, GoodbyeReason::Failed, "no \x1b[2J space", {}, 0, 0, 0});
  CHECK(agent_of(fixture, "bob").state == AgentState::Left);
  CHECK(agent_of(fixture, "bob").remark == "gave up: no ?[2J space");
  fixture.tell(RoundFixture::peer_of("ada"),
               Goodbye{test::kRoundRun, GoodbyeReason::Stopped, "", {}, 0, 0, 0});
  CHECK(agent_of(fixture, "ada").state == AgentState::Left);
  CHECK(agent_of(fixture, "ada").remark.empty());

  fixture.join_all({"bob", "cid"});
  CHECK(agent_of(fixture, "bob").remark.empty());
  CHECK(agent_of(fixture, "cid").state != AgentState::Lost);
}

TEST_CASE("an agent whose connection is closed is lost at once", "[coordinator][control]") {
  RoundFixture fixture = voting_fixture();
  fixture.vote("ada");
  fixture.vote("bob");
  fixture.step(PeerGone{RoundFixture::peer_of("cid")});
  live(fixture, seconds(8), {"ada", "bob"});
  CHECK(agent_of(fixture, "cid").state == AgentState::Lost);
  CHECK(agent_of(fixture, "cid").remark == "lost 8 s ago");
  live(fixture, seconds(32), {"ada", "bob"});
  CHECK(answer_status(fixture.machine(), {}, fixture.now).silent_boards ==
        std::vector<std::string>{"cid"});
  fixture.join("cid");
  CHECK(agent_of(fixture, "cid").state != AgentState::Lost);
  CHECK(answer_status(fixture.machine(), {}, fixture.now).silent_boards.empty());
}

TEST_CASE("agents from before a restart are lost until they return", "[coordinator][control]") {
  RoundFixture fixture(test::round_job(), test::restarted_state(5, {"ada", "bob"}));
  const AgentAnswer ada = agent_of(fixture, "ada");
  CHECK(ada.state == AgentState::Lost);
  CHECK_FALSE(ada.heard_s);
  CHECK(ada.remark == "has not reconnected since the coordinator started");
  fixture.join("ada");
  CHECK(agent_of(fixture, "ada").state == AgentState::Voting);
}

TEST_CASE("answers show refusals by reason, and wrong replicas", "[coordinator][control]") {
  RoundFixture fixture = voting_fixture();
  const SignVector signs = random_signs(kRoundDimension, 1);
  for (int i = 0; i < 3; ++i) {
    Vote wrong = fixture.vote_of(signs);
    wrong.digest ^= 1;
    fixture.tell(RoundFixture::peer_of("cid"), wrong);
  }
  fixture.step(PeerGarbage{RoundFixture::peer_of("bob"), "noise"});
  CHECK(agent_of(fixture, "cid").refused ==
        std::map<std::string, std::uint64_t>{{"wrong digest", 3}});
  CHECK(agent_of(fixture, "cid").remark == "replica differed 3 times");
  CHECK(agent_of(fixture, "bob").remark == "sent 1 malformed message");

  CatchUpRequest request;
  request.run = test::kRoundRun;
  fixture.tell(RoundFixture::peer_of("ada"), request);
  CHECK(agent_of(fixture, "ada").resyncs == 1);
  CHECK(agent_of(fixture, "ada").remark == "replica differed once");
}

TEST_CASE("an agent whose data do not fit the job receives the reason", "[coordinator][control]") {
  RoundFixture fixture;
  Hello hello = RoundFixture::hello_of("ada", true);
  hello.data.samples = 0;
  fixture.tell(RoundFixture::peer_of("ada"), hello);
  CHECK(agent_of(fixture, "ada").state == AgentState::Left);
  CHECK(agent_of(fixture, "ada").remark.starts_with("its data were refused: it has 0 samples"));
  CHECK(agent_of(fixture, "ada").failed);
  fixture.join("ada");
  CHECK(agent_of(fixture, "ada").remark.empty());
  CHECK_FALSE(agent_of(fixture, "ada").failed);
}

TEST_CASE("the remark on other columns names them", "[coordinator][control]") {
  RoundFixture fixture;
  for (const std::string name : {"ada", "bob"}) {
    Hello hello = RoundFixture::hello_of(name, true);
    hello.data.columns = {"heat", name == "ada" ? "co2" : "CO2_ppm"};
    fixture.tell(RoundFixture::peer_of(name), hello);
  }
  const std::string remark = agent_of(fixture, "bob").remark;
  for (const char* part : {"'co2'", "'CO2_ppm'", "data.features"})
    CHECK(remark.find(part) != std::string::npos);
}

/// One coordinate in ten is wrong, each voter's own.
SignVector mostly_right(std::size_t voter, RoundId round) {
  SignVector signs = random_signs(kRoundDimension, 1000 + round.value);
  Rng rng(mix(voter, round.value));
  for (std::size_t i = 0; i < kRoundDimension; ++i)
    if (rng.below(10) == 0) signs.set(i, !signs.positive(i));
  return signs;
}

TEST_CASE("liars and coins are named though all votes weigh the same", "[coordinator][control]") {
  const std::vector<std::string> honest{"a", "b", "c", "d", "e"};
  RoundFixture fixture(test::round_job(7));
  fixture.join_all(honest);
  fixture.join_all({"liar", "coin"});
  for (std::uint64_t k = 0; k < 80; ++k) {
    const RoundId round = fixture.open();
    for (std::size_t j = 0; j < honest.size(); ++j) fixture.vote(honest[j], mostly_right(j, round));
    SignVector opposite = mostly_right(honest.size(), round);
    for (std::size_t i = 0; i < kRoundDimension; ++i) opposite.set(i, !opposite.positive(i));
    fixture.vote("liar", opposite);
    fixture.vote("coin", random_signs(kRoundDimension, 77 + round.value));
    REQUIRE(fixture.open() == round.next());
  }
  INFO(agent_of(fixture, "liar").remark << " / " << agent_of(fixture, "coin").remark);
  CHECK(agent_of(fixture, "liar").remark.rfind("votes against the others (", 0) == 0);
  CHECK(agent_of(fixture, "coin").remark.rfind("votes look random (", 0) == 0);
  CHECK(*agent_of(fixture, "liar").wrong_signs > 0.8);
  CHECK(agent_of(fixture, "liar").weight == 1);
  for (const auto& name : honest) CHECK(agent_of(fixture, name).remark.empty());
}

TEST_CASE("a fleet in which all agents vote at random has no remarks on random signs",
          "[coordinator][control]") {
  RoundFixture fixture = voting_fixture();
  for (std::uint64_t k = 0; k < 80; ++k)
    for (std::size_t j = 0; j < kNames.size(); ++j)
      fixture.vote(kNames[j], random_signs(kRoundDimension, 10 * k + j));
  for (const auto& name : kNames) {
    CHECK_FALSE(agent_of(fixture, name).wrong_signs);
    CHECK(agent_of(fixture, name).remark.empty());
  }
}

TEST_CASE("a lower weight is shown if the job weights votes", "[coordinator][control]") {
  Job job = test::round_job(4);
  job.weights = VoteWeights::Mismatch;
  RoundFixture fixture(job);
  fixture.join_all({"a", "b", "c", "liar"});
  for (std::uint64_t k = 0; k < 12; ++k) {
    const RoundId round = fixture.open();
    for (std::size_t j = 0; j < 3; ++j)
      fixture.vote(std::string(1, static_cast<char>('a' + j)), mostly_right(j, round));
    SignVector opposite = mostly_right(3, round);
    for (std::size_t i = 0; i < kRoundDimension; ++i) opposite.set(i, !opposite.positive(i));
    fixture.vote("liar", opposite);
  }
  const AgentAnswer liar = agent_of(fixture, "liar");
  CHECK(liar.weight < 0);
  CHECK(liar.remark.find("votes against the others (") == 0);
  CHECK(liar.remark.find(" of its votes were inverted, because") != std::string::npos);
}

TEST_CASE("answers about a large fleet have several parts, with each agent once",
          "[coordinator][control]") {
  RunState state = test::round_state();
  constexpr std::size_t kAgents = 2 * kAgentsPerAnswer + 1;
  for (std::uint32_t i = 0; i < kAgents; ++i)
    state.agents.push_back({"board-" + std::to_string(10'000 + i), AgentId{i + 1}, 10});
  RoundFixture fixture(test::round_job(), std::move(state));
  std::vector<std::string> names;
  for (int part = 1; part <= 3; ++part) {
    const auto answer =
        answer_agents(fixture.machine(), nullptr, names.empty() ? "" : names.back(), fixture.now);
    CHECK(answer.more == (part < 3));
    CHECK(answer.agents.size() == (part < 3 ? kAgentsPerAnswer : 1));
    for (const auto& agent : answer.agents) names.push_back(agent.name);
  }
  CHECK(names.size() == kAgents);
  CHECK(std::ranges::is_sorted(names));
  CHECK(answer_agents(fixture.machine(), nullptr, names.back(), fixture.now).agents.empty());
}

}  // namespace control_agents_test
}  // namespace signet
