#include <cmath>
#include <limits>

#include "tests/coordinator/round/round_fixture.hpp"

namespace signet {

namespace {

using test::kRoundRun;
using test::RoundFixture;

Hello hello_with(const std::string& name, DataSummary data) {
  Hello hello = RoundFixture::hello_of(name, true);
  hello.data = std::move(data);
  return hello;
}

}  // namespace

TEST_CASE("a run begins when enough agents have their data ready, and not earlier",
          "[coordinator][round]") {
  RoundFixture fixture(test::round_job(2));
  fixture.tell("1", RoundFixture::hello_of("ada", false));
  REQUIRE(fixture.last<Welcome>("1") != nullptr);
  CHECK_FALSE(fixture.last<Welcome>("1")->begun);
  CHECK(fixture.last<Welcome>("1")->job == "job text");
  CHECK(fixture.last<Welcome>("1")->run == kRoundRun);
  fixture.tell("2", RoundFixture::hello_of("bob", false));
  CHECK(fixture.last<Welcome>("2")->agent != AgentId{0});
  CHECK_FALSE(fixture.machine().begun());

  // Means and variances of the union: ada's 30 samples and bob's 10.
  fixture.tell("1", hello_with("ada", {30, {1, -2}, {4, 0}}));
  CHECK_FALSE(fixture.machine().begun());
  CHECK(fixture.count<SaveAgent>() == 1);
  CHECK(fixture.machine().status_line() == "waiting for agents: 1 of 2 are ready");
  fixture.tell("2", hello_with("bob", {10, {5, -2}, {16, 0}}));
  REQUIRE(fixture.machine().begun());
  const float mean = (30.0F * 1 + 10.0F * 5) / 40;
  const float variance =
      (30 * (4.0F + (1 - mean) * (1 - mean)) + 10 * (16.0F + (5 - mean) * (5 - mean))) / 40;
  const Normalisation& told = fixture.machine().normalisation();
  REQUIRE(told.mean.size() == 2);
  CHECK(told.mean[0] == Approx(mean));
  CHECK(told.deviation[0] == Approx(std::sqrt(variance)));
  CHECK(told.mean[1] == -2);
  CHECK(told.deviation[1] == 1);

  // Saved before it is told.
  bool saved = false;
  for (const auto& action : fixture.actions) {
    saved = saved || std::holds_alternative<SaveNormalisation>(action);
    if (std::holds_alternative<SendTo>(action)) CHECK(saved);
  }
  for (const char* peer : {"1", "2"}) {
    REQUIRE(fixture.last<Welcome>(peer) != nullptr);
    CHECK(fixture.last<Welcome>(peer)->begun);
    CHECK(fixture.last<Welcome>(peer)->normalisation == told);
  }
  CHECK(fixture.member("ada").id != fixture.member("bob").id);
}

TEST_CASE("an agent of the last release is welcome, and one of an earlier release is refused",
          "[coordinator][round]") {
  RoundFixture fixture;
  Hello hello = RoundFixture::hello_of("ada", false);
  hello.software = "signet 0.12.1800";
  hello.job_version = 10;
  fixture.tell("1", hello);
  const auto* refusal = fixture.last<Refuse>("1");
  REQUIRE(refusal != nullptr);
  CHECK(refusal->reason == RefusalReason::Protocol);
  CHECK(refusal->text ==
        "agent 'ada' runs signet 0.12.1800; this coordinator needs 0.13 or later; upgrade that "
        "agent (`signet upgrade` does from 0.14 on)");
  CHECK(fixture.warned(refusal->text));
  CHECK(fixture.machine().roster().members().empty());
  hello.job_version = 11;
  fixture.tell("1", hello);
  CHECK(fixture.last<Welcome>("1") != nullptr);
}

TEST_CASE("an agent that no longer speaks this protocol is refused", "[coordinator][round]") {
  RoundFixture fixture;
  Hello hello = RoundFixture::hello_of("ada", false);
  hello.software = "signet 2.0";
  hello.protocol_min = hello.protocol_max = kProtocol + 1;
  fixture.tell("1", hello);
  const auto* refusal = fixture.last<Refuse>("1");
  REQUIRE(refusal != nullptr);
  CHECK(refusal->reason == RefusalReason::Protocol);
  CHECK(refusal->text ==
        "agent 'ada' runs signet 2.0, which is too new for this coordinator; upgrade the "
        "coordinator");
  CHECK(fixture.machine().roster().members().empty());
  // One that is newer and still knows this version is welcome.
  Hello newer = RoundFixture::hello_of("ada", false);
  newer.protocol_max = kProtocol + 1;
  fixture.tell("1", newer);
  CHECK(fixture.last<Welcome>("1") != nullptr);
}

TEST_CASE("the second agent with the same name is refused while the first one is active",
          "[coordinator][round]") {
  RoundFixture fixture(test::round_job(2));
  const Duration beat = fixture.job().round.heartbeat;
  fixture.tell("first", RoundFixture::hello_of("ada", true));
  fixture.join("bob");
  fixture.now += beat * 5 / 2 - Duration(1);
  fixture.tell("second", RoundFixture::hello_of("ada", true));
  REQUIRE(fixture.last<Refuse>("second") != nullptr);
  CHECK(fixture.last<Refuse>("second")->reason == RefusalReason::NameTaken);
  CHECK(fixture.last<Refuse>("second")->text.find("'ada'") != std::string::npos);
  const auto signs = test::random_signs(test::kRoundDimension, 1);
  fixture.tell("second", fixture.vote_of(signs));
  CHECK(fixture.last<Refuse>("second")->reason == RefusalReason::UnknownPeer);

  // It keeps its name as long as it is heard of.
  fixture.tell("first", Heartbeat{kRoundRun, RoundId{0}});
  fixture.now += beat * 5 / 2 - Duration(1);
  fixture.tell("second", RoundFixture::hello_of("ada", true));
  CHECK(fixture.last<Refuse>("second") != nullptr);

  // Two and a half heartbeats of silence: its process is taken for dead.
  fixture.now += Duration(1);
  fixture.tell("second", RoundFixture::hello_of("ada", true));
  REQUIRE(fixture.last<Welcome>("second") != nullptr);
  CHECK(fixture.last<Welcome>("second")->agent == fixture.member("ada").id);
  CHECK(fixture.machine().roster().live_count() == 2);
  fixture.tell("first", fixture.vote_of(signs));
  REQUIRE(fixture.last<Refuse>("first") != nullptr);
  CHECK(fixture.last<Refuse>("first")->reason == RefusalReason::UnknownPeer);
  fixture.tell("second", fixture.vote_of(signs));
  CHECK(fixture.member("ada").statistics.votes() == 1);
}

TEST_CASE("an agent whose connection is closed can return over another one at once",
          "[coordinator][round]") {
  RoundFixture fixture(test::round_job(2));
  fixture.tell("first", RoundFixture::hello_of("ada", true));
  fixture.join("bob");
  fixture.tell("second", RoundFixture::hello_of("ada", false));
  REQUIRE(fixture.last<Refuse>("second") != nullptr);
  CHECK(fixture.last<Refuse>("second")->reason == RefusalReason::NameTaken);
  // Whoever has the name is written to: only the transport knows whether its connection stands.
  REQUIRE(fixture.last<Heartbeat>("first") != nullptr);
  fixture.step(PeerGone{"first"});
  CHECK(fixture.member("ada").live());
  fixture.tell("second", RoundFixture::hello_of("ada", false));
  REQUIRE(fixture.last<Welcome>("second") != nullptr);
  CHECK(fixture.member("ada").peer() == "second");
  CHECK(fixture.machine().roster().live_count() == 2);
  // The new session's connection is another one.
  fixture.step(PeerGone{"first"});
  fixture.tell("third", RoundFixture::hello_of("ada", false));
  CHECK(fixture.last<Refuse>("third") != nullptr);
}

TEST_CASE("a flood of hellos with the name of an agent is no flood of messages to it",
          "[coordinator][round]") {
  RoundFixture fixture(test::round_job(2));
  fixture.join_all({"ada", "bob"});
  std::size_t beats = 0;
  for (int i = 0; i < 1000; ++i) {
    fixture.now += std::chrono::milliseconds(1);
    fixture.tell("flood " + std::to_string(i), RoundFixture::hello_of("ada", false));
    beats += fixture.last_to<Heartbeat>("ada") != nullptr ? 1U : 0U;
    CHECK(fixture.member("ada").peer() == RoundFixture::peer_of("ada"));
  }
  CHECK(beats == 10);
}

TEST_CASE("data that do not fit the job are refused and their agent is out",
          "[coordinator][round]") {
  const double nan = std::numeric_limits<double>::quiet_NaN();
  for (const DataSummary& data :
       {DataSummary{0, {1, 2}, {1, 1}}, DataSummary{10, {1}, {1}}, DataSummary{10, {}, {}},
        DataSummary{10, {1, 2, 3}, {1, 1, 1}},
        DataSummary{std::numeric_limits<std::uint64_t>::max(), {1, 2}, {1, 1}}}) {
    RoundFixture fixture(test::round_job(2));
    fixture.tell("1", hello_with("ada", data));
    REQUIRE(fixture.last<Refuse>("1") != nullptr);
    CHECK(fixture.last<Refuse>("1")->reason == RefusalReason::DataMismatch);
    CHECK(fixture.last<Refuse>("1")->text.find("'ada'") != std::string::npos);
    CHECK(fixture.count<SaveAgent>() == 0);
    CHECK(fixture.machine().roster().live_count() == 0);
    fixture.join("bob");
    CHECK_FALSE(fixture.machine().begun());
    // With better data it may come again.
    fixture.tell("1", RoundFixture::hello_of("ada", true));
    CHECK(fixture.machine().begun());
  }
  // A feature without any value on this board is no reason to refuse it.
  RoundFixture fixture(test::round_job(1));
  fixture.tell("1", hello_with("ada", {10, {1, nan}, {1, nan}}));
  CHECK(fixture.machine().begun());
}

TEST_CASE("an agent with other columns learns where the run's columns are from",
          "[coordinator][round]") {
  RoundFixture fixture(test::round_job(2));
  DataSummary first{10, {1, 2}, {1, 1}}, second = first;
  first.columns = {"a", "b"};
  second.columns = {"a", "c"};
  fixture.tell("1", hello_with("ada", first));
  fixture.tell("2", hello_with("bob", second));
  REQUIRE(fixture.last<Refuse>("2") != nullptr);
  CHECK(fixture.last<Refuse>("2")->text.find("from the first boards that join") !=
        std::string::npos);
}

TEST_CASE("agents that claim as many samples as there can be do not stop the coordinator",
          "[coordinator][round]") {
  RoundFixture fixture(test::round_job(2));
  const std::uint64_t most = std::numeric_limits<std::uint32_t>::max();
  fixture.tell("1", hello_with("ada", {most, {1, 2}, {1e300, 1}}));
  fixture.tell("2", hello_with("bob", {most, {-1, 2}, {1e300, 1}}));
  CHECK(fixture.machine().begun());
}

TEST_CASE("an agent whose data are far larger than the others' is named before the first round",
          "[coordinator][round]") {
  for (const bool broken : {false, true}) {
    RoundFixture fixture;
    fixture.join_all({"ada", "bob"});
    Hello hello = RoundFixture::hello_of("eve", true);
    // One feature is unlike the others' anyway, as where each board has classes of its own.
    hello.data.mean = {broken ? 1e27 : 500.0, 0};
    fixture.tell(RoundFixture::peer_of("eve"), RoundFixture::hello_of("eve", false));
    fixture.tell(RoundFixture::peer_of("eve"), hello);
    REQUIRE(fixture.machine().begun());
    CHECK(fixture.warned("agent eve: its column") == broken);
    CHECK_FALSE(fixture.warned("agent ada:"));
  }
}

TEST_CASE("boards that normalise by their own figures are not asked for them",
          "[coordinator][round]") {
  Job job = test::round_job();
  job.normalise = Normalise::Board;
  RoundFixture fixture(job);
  fixture.tell("1", RoundFixture::hello_of("ada", false));
  CHECK(std::get<Welcome>(fixture.sent.at(0).message).omit_moments);
}

TEST_CASE("names that cannot be are refused", "[coordinator][round]") {
  RoundFixture fixture;
  for (const auto& name : {std::string(), std::string(65, 'a'), std::string("a b"),
                           std::string("a\0b", 3), std::string("\xc3\xa4"), std::string("a/b")}) {
    fixture.tell("1", RoundFixture::hello_of(name, true));
    REQUIRE(fixture.last<Refuse>("1") != nullptr);
    CHECK(fixture.last<Refuse>("1")->reason == RefusalReason::Malformed);
    CHECK(fixture.machine().roster().members().empty());
  }
}

TEST_CASE("a heartbeat is answered with the open round and whether the vote has come",
          "[coordinator][round]") {
  RoundFixture fixture(test::round_job(2));
  const auto answer = [&fixture] {
    fixture.beat("ada");
    const auto* beat = fixture.last_to<Heartbeat>("ada");
    REQUIRE(beat != nullptr);
    CHECK(beat->run == kRoundRun);
    CHECK(beat->round == fixture.open());
    return *beat;
  };
  fixture.tell(RoundFixture::peer_of("ada"), RoundFixture::hello_of("ada", false));
  CHECK(answer().activity == Activity::Loading);
  fixture.tell(RoundFixture::peer_of("ada"), RoundFixture::hello_of("ada", true));
  CHECK(answer().activity == Activity::Waiting);
  fixture.join("bob");
  CHECK(answer().activity == Activity::Idle);
  CHECK_FALSE(answer().vote_received);
  fixture.vote("ada");
  CHECK(answer().vote_received);
  fixture.vote("bob");
  CHECK_FALSE(answer().vote_received);
  fixture.abstain("ada");
  CHECK(answer().vote_received);
}

TEST_CASE("garbage is counted for its sender and does not flood the log", "[coordinator][round]") {
  RoundFixture fixture(test::round_job(1));
  fixture.join("ada");
  for (int i = 1; i <= 1000; ++i) {
    // Half of it is well formed, but only a coordinator says it.
    if (i % 2 == 0) {
      fixture.step(PeerGarbage{RoundFixture::peer_of("ada"), "no frames"});
    } else {
      fixture.tell(RoundFixture::peer_of("ada"), Refuse{});
    }
    CHECK(fixture.sent.empty());
  }
  fixture.step(PeerGarbage{"stranger", "no frames"});
  CHECK(fixture.member("ada").statistics.refused(RefusalReason::Malformed) == 1000);
  CHECK(fixture.warnings.size() == 10);  // 1, 2, 4, ... 512
  CHECK(fixture.warned("total so far: 512"));
  for (const Message& message : {Message{Welcome{}}, Message{Update{}}, Message{SnapshotChunk{}}})
    fixture.tell(RoundFixture::peer_of("ada"), message);
  CHECK(fixture.member("ada").statistics.refused(RefusalReason::Malformed) == 1003);
}

TEST_CASE("an agent that joins and leaves repeatedly is saved once, and logged rarely",
          "[coordinator][round]") {
  RoundFixture fixture(test::round_job(2));
  fixture.join_all({"ada", "bob"});
  std::size_t saved = 0, notes = 0;
  for (int k = 0; k < 1000; ++k) {
    fixture.join("eve");
    saved += fixture.count<SaveAgent>();
    notes += fixture.count<Note>();
    fixture.tell(RoundFixture::peer_of("eve"), test::leaving("bored"));
    notes += fixture.count<Note>();
  }
  CHECK(saved == 1);
  CHECK(notes >= 2);
  CHECK(notes < 25);
}

TEST_CASE("an agent with other data than before is saved again", "[coordinator][round]") {
  RunState state = test::restarted_state(3, {"ada"});
  RoundFixture fixture(test::round_job(1), std::move(state));
  fixture.join("ada");
  CHECK(fixture.count<SaveAgent>() == 0);  // as many samples as the store knows
  fixture.tell(RoundFixture::peer_of("ada"), test::leaving("more data"));
  Hello hello = RoundFixture::hello_of("ada", true);
  hello.data.samples = 11;
  fixture.tell(RoundFixture::peer_of("ada"), hello);
  CHECK(fixture.count<SaveAgent>() == 1);
}

TEST_CASE("a repeated request for a snapshot counts as one replica that differed",
          "[coordinator][round]") {
  RoundFixture fixture(test::round_job(1));
  fixture.join("ada");
  std::size_t notes = 0;
  for (int k = 0; k < 10; ++k) {
    fixture.tell(RoundFixture::peer_of("ada"),
                 CatchUpRequest{test::kRoundRun, false, RoundId{0}, 1, {}, 0});
    notes += fixture.count<Note>();
    CHECK(fixture.last_to<SnapshotChunk>("ada") != nullptr);
  }
  CHECK(notes == 1);
  CHECK(fixture.member("ada").statistics.resyncs() == 1);
  fixture.vote("ada");
  fixture.tell(RoundFixture::peer_of("ada"),
               CatchUpRequest{test::kRoundRun, false, RoundId{1}, 1, {}, 0});
  CHECK(fixture.member("ada").statistics.resyncs() == 2);
}

TEST_CASE("a ready agent that sends another hello receives the current round",
          "[coordinator][round]") {
  RoundFixture fixture(test::round_job(2));
  fixture.join_all({"ada", "bob"});
  for (const char* name : {"ada", "bob"}) fixture.vote(name);
  fixture.vote("ada");
  fixture.tell(RoundFixture::peer_of("ada"), RoundFixture::hello_of("ada", true));
  REQUIRE(fixture.last_to<Welcome>("ada") != nullptr);
  CHECK(fixture.last_to<Welcome>("ada")->begun);
  CHECK(fixture.last_to<Welcome>("ada")->round == RoundId{1});
  CHECK(fixture.count<SaveAgent>() == 0);
  // The vote of before stays its vote.
  CHECK(fixture.member("ada").answered());
  fixture.vote("bob");
  CHECK(fixture.reports.back().voters == 2);
}

TEST_CASE("an agent that starts over under another name leaves its old one",
          "[coordinator][round]") {
  RoundFixture fixture(test::round_job(2));
  fixture.tell("1", RoundFixture::hello_of("ada", true));
  fixture.tell("1", RoundFixture::hello_of("eve", true));
  CHECK_FALSE(fixture.member("ada").live());
  CHECK(fixture.member("eve").live());
  // One board under two names is one voter.
  CHECK_FALSE(fixture.machine().begun());
}

TEST_CASE("fetching the initial model does not count as a replica that differed",
          "[coordinator][round]") {
  Job job = test::round_job(2);
  job.start = "given.safetensors";
  RoundFixture fixture(job);
  fixture.join_all({"ada", "bob"});
  const PeerId ada = RoundFixture::peer_of("ada"), bob = RoundFixture::peer_of("bob");
  REQUIRE(fixture.last<Welcome>(bob) != nullptr);
  const std::uint64_t digest = fixture.machine().replica().digest();
  CHECK(fixture.last<Welcome>(bob)->digest == digest);

  CatchUpRequest request;
  request.run = kRoundRun;
  fixture.tell(ada, request);
  const auto* chunk = fixture.last<SnapshotChunk>(ada);
  REQUIRE(chunk != nullptr);
  CHECK(chunk->next_round == RoundId{0});
  CHECK(chunk->digest == digest);
  fixture.tell(bob, request);
  REQUIRE(fixture.last<SnapshotChunk>(bob) != nullptr);
  for (const char* name : {"ada", "bob"}) {
    CHECK(fixture.member(name).statistics.resyncs() == 0);
    CHECK(fixture.member(name).statistics.refused(RefusalReason::WrongDigest) == 0);
  }
  fixture.vote("ada");
  fixture.vote("bob");
  CHECK(fixture.open() == RoundId{1});
  // From now on it is one.
  fixture.tell(bob, request);
  CHECK(fixture.member("bob").statistics.resyncs() == 1);
}

TEST_CASE("two boards with one name are noted, and a board that returns is not",
          "[coordinator][round]") {
  for (const bool holder_lives : {true, false}) {
    RoundFixture fixture(test::round_job(2));
    fixture.join("ada");
    const Duration beat = fixture.job().round.heartbeat;
    for (int i = 0; i < 12; ++i) {
      fixture.tell("other", RoundFixture::hello_of("ada", false));
      fixture.pass(beat / 4);
      if (holder_lives) fixture.beat("ada");
    }
    INFO("the first one is " << (holder_lives ? "there" : "gone"));
    CHECK(fixture.warned("another agent named ada wants to join") == holder_lives);
    CHECK(Admission::shares_name(fixture.member("ada"), fixture.now) == holder_lives);
    CHECK((fixture.member("ada").peer() == "other") != holder_lives);
    fixture.now += std::chrono::minutes(6);
    CHECK_FALSE(Admission::shares_name(fixture.member("ada"), fixture.now));
  }
}

TEST_CASE("a run does not begin with a hello that was made for an earlier one",
          "[coordinator][round]") {
  test::RoundFixture fixture(test::round_job(1));
  Hello late = test::RoundFixture::hello_of("ada", true);
  late.late = true;
  fixture.tell("peer", late);
  CHECK_FALSE(fixture.machine().begun());
  fixture.tell("peer", Heartbeat{});
  CHECK(fixture.last<Heartbeat>("peer")->activity == Activity::Loading);  // asks for another
}

TEST_CASE("a board that is restarted again and again is one board", "[coordinator][round]") {
  RoundFixture fixture(test::round_job(2));
  const Duration beat = fixture.job().round.heartbeat;
  for (const char* peer : {"first", "second", "third", "fourth"}) {
    while (fixture.machine().roster().members().empty() || fixture.member("ada").peer() != peer) {
      fixture.tell(peer, RoundFixture::hello_of("ada", false));
      fixture.pass(beat / 4);
    }
    for (int i = 0; i < 20; ++i) {
      fixture.tell(peer, Heartbeat{kRoundRun, RoundId{0}, Activity::Idle, false});
      fixture.pass(beat);
    }
  }
  CHECK_FALSE(fixture.warned("another agent named"));
}

}  // namespace signet
