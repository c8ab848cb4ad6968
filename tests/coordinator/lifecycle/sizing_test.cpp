#include <chrono>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "coordinator/lifecycle/lifecycle.hpp"
#include "coordinator/lifecycle/offer_server.hpp"
#include "coordinator/roster/roster.hpp"
#include "coordinator/round/file_server.hpp"
#include "core/base/far_timers.hpp"
#include "core/job/open_sizes.hpp"
#include "core/wire/codec.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace sizing_test {

Job open_job() {
  auto job = parse_job(R"(name = "open"
data = { format = "csv", label = "state" }
model.layers = [{ type = "dense" }]
round.agents = 2)",
                       "job");
  REQUIRE(job);
  return *job;
}

struct Fleet {
  Instant now{std::chrono::seconds(50)};
  Connections connections;
  Deployments deployments;
  Lifecycle life{connections, deployments, true, now};
  std::vector<std::pair<PeerId, Message>> sent;  ///< in the last step
  std::vector<PeerId> hung_up;
  std::string log;
  std::optional<Result<Job>> result;

  /// Starts a job with open sizes, while these boards are connected.
  void start(const std::vector<std::string>& connected = {}) {
    for (const std::string& name : connected) hello(name);
    life.start(0);
    life.opened(1, open_job(), {}, nullptr);
  }
  void step(const CoordinatorEvent& event) {
    life.tick(now);
    life.receive(now, event);
    sent.clear();
    while (const auto action = life.next()) {
      if (const auto* note = std::get_if<Note>(&*action)) log += note->text + "\n";
      if (const auto* hang_up = std::get_if<HangUp>(&*action)) hung_up.push_back(hang_up->peer);
      if (const auto* complete = std::get_if<CompleteRun>(&*action)) result = complete->job;
      if (const auto* failure = std::get_if<SaveFailure>(&*action)) result = failure->error;
      if (const auto* send = std::get_if<SendTo>(&*action))
        sent.emplace_back(send->peer,
                          *decode(std::vector<ByteView>(send->frames.begin(), send->frames.end())));
    }
  }
  std::vector<std::string> connected() const {
    std::vector<std::string> names;
    for (const auto& [name, connection] : connections.by_name())
      if (connection.is_open(now)) names.push_back(name);
    return names;
  }
  void hello(const std::string& name, std::optional<DataSizes> sizes = {},
             std::uint16_t version = kJobVersion, const PeerId& peer = "") {
    Hello message;
    message.name = name;
    message.job_version = version;
    message.sizes = std::move(sizes);
    step(PeerMessage{peer.empty() ? name : peer, message});
  }
  RefusalReason refusal() const { return std::get<Refuse>(sent.back().second).reason; }
  bool logged(const std::string& words) const { return log.find(words) != std::string::npos; }
};

TEST_CASE("boards wait without a run until they are gone or silent", "[coordinator][lifecycle]") {
  Fleet fleet;
  fleet.step(PeerMessage{"1", Heartbeat{}, "attic"});
  CHECK(fleet.refusal() == RefusalReason::UnknownPeer);
  for (const auto& [peer, name] : {std::pair("1", "attic"), {"2", "cellar"}}) {
    fleet.step(PeerMessage{peer, Hello{}, name});
    CHECK(fleet.refusal() == RefusalReason::NotBegun);
  }
  fleet.step(PeerMessage{"3", Hello{}, ""});
  CHECK(fleet.connected().size() == 2);
  fleet.step(PeerGone{"1"});
  CHECK(fleet.connected() == std::vector<std::string>{"cellar"});
  fleet.now += Connection::kSilence;
  CHECK(fleet.connected().empty());
}

TEST_CASE("an idle board may be as quiet as it announces, within a limit",
          "[coordinator][lifecycle]") {
  const auto [quiet_s, gone_after_s] =
      GENERATE(table<int, int>({{0, 75}, {220, 265}, {9999, 335}}));
  Fleet fleet;
  fleet.hello("attic");
  CHECK(std::chrono::seconds(std::get<Refuse>(fleet.sent.back().second).quiet_max_s) >=
        kFarHeartbeat);
  Heartbeat heartbeat{{}, {}, Activity::Waiting};
  heartbeat.quiet_s = static_cast<std::uint16_t>(quiet_s);
  fleet.step(PeerMessage{"attic", heartbeat});
  CHECK(fleet.sent.empty());
  fleet.now += std::chrono::seconds(gone_after_s - 1);
  CHECK(fleet.connected().size() == 1);
  fleet.now += std::chrono::seconds(1);
  CHECK(fleet.connected().empty());
}

TEST_CASE("a near board may return only if a sleep or a restart has cut it off",
          "[coordinator][lifecycle]") {
  Fleet fleet;
  fleet.hello("attic");
  fleet.now += std::chrono::seconds(1);
  fleet.life.wake(fleet.now, std::chrono::hours(9));
  fleet.hello("cellar");
  for (const char* peer : {"attic", "cellar"}) fleet.step(PeerGone{peer});
  CHECK(fleet.connections.may_return("attic", fleet.now));
  CHECK_FALSE(fleet.connections.may_return("cellar", fleet.now));
  CHECK_FALSE(fleet.connections.awaits_returns(fleet.now + Connection::kReturnTime));
}

TEST_CASE("a review waits for a far board after a sleep or a restart", "[coordinator][lifecycle]") {
  Fleet fleet;
  OfferServer offers(fleet.connections, fleet.deployments);
  fleet.deployments.hello("attic", {.support = ModelSupport::Offers, .is_far = true}, true);
  fleet.deployments.report("attic", {{"room", 0, OfferOutcome::Taken, "", RunId{9}}});
  SavedOffer saved{{0, "room", RunId{1}, "1", 1, 10}, "offered"};
  saved.offer.review = OfferReview::Open;
  fleet.deployments.end_run({"room", {1, 10}}, saved, 100);
  REQUIRE(fleet.deployments.record().offers.at(0).offer.review == OfferReview::Open);
  fleet.connections.expect_far("attic");
  fleet.connections.wake(fleet.now);
  // The calendar has gone on for a day.
  CHECK_FALSE(offers.close_reviews(fleet.now + kFarReturn - std::chrono::seconds(1), 86'500));
  CHECK(offers.close_reviews(fleet.now + kFarReturn, 86'500));
}

TEST_CASE("offers travel when they change, or when a board lacks them",
          "[coordinator][lifecycle]") {
  Fleet fleet;
  OfferServer offers(fleet.connections, fleet.deployments);
  const auto answers = [&](bool has_offers) {
    Hello hello;
    hello.takes_models = true;
    hello.has_offers = has_offers;
    fleet.step(PeerMessage{"1", hello, "attic"});
    offers.greet("1", "attic", hello, 100);
    return offers.take_actions().size();
  };
  CHECK(answers(false) == 1);
  CHECK(answers(true) == 0);
  offers.announce();
  CHECK(offers.take_actions().empty());
  offers.open_run(RunId{7});
  CHECK(answers(true) == 1);
  CHECK(answers(false) == 1);
  // Only a leaving agent that repeats its report needs a sign of life.
  for (const std::size_t expected : {0U, 1U}) {
    offers.receive(fleet.now, "1", "attic", ModelReport{AgentStage::Fetching, 5});
    CHECK(offers.take_actions().size() == expected);
  }
}

TEST_CASE("a board's earlier connections are closed, and it is not taken for two boards",
          "[coordinator][lifecycle]") {
  Fleet fleet;
  for (const char* peer : {"1", "2", "3", "4", "5"})
    fleet.step(PeerMessage{peer, Hello{}, "attic"});
  CHECK(fleet.hung_up.empty());
  fleet.now += std::chrono::seconds(15);
  fleet.step(TimePassed{});
  CHECK(fleet.hung_up == std::vector<PeerId>{"1", "2", "3", "4"});
  CHECK(fleet.connections.find("attic")->peer == "5");
  CHECK_FALSE(fleet.connections.find("attic")->returns.is_shared(fleet.now));
}

TEST_CASE("two boards with one key are noticed at once, and then stay connected quietly",
          "[coordinator][lifecycle]") {
  Fleet fleet;
  fleet.step(PeerMessage{"1", Hello{}, "attic"});
  int hellos = 0;
  for (PeerId asked = "2"; !asked.empty() && hellos < 10; ++hellos) {
    fleet.step(PeerMessage{std::exchange(asked, ""), Hello{}, "attic"});
    for (const auto& [peer, message] : fleet.sent)
      if (std::get<Refuse>(message).reason == RefusalReason::UnknownPeer) asked = peer;
  }
  CHECK(hellos == 4);
  for (int beat = 0; beat < 100; ++beat) {
    for (const char* peer : {"1", "2"}) {
      fleet.step(PeerMessage{peer, empty_heartbeat(), "attic"});
      CHECK(fleet.sent.empty());
    }
    fleet.now += kFarHeartbeat;
    CHECK(fleet.connections.find("attic")->returns.is_shared(fleet.now));
  }
  CHECK(fleet.hung_up.empty());
  // The board that holds the name is switched off.
  fleet.now += kFarHeartbeat;
  fleet.step(PeerMessage{"2", empty_heartbeat(), "attic"});
  CHECK(fleet.refusal() == RefusalReason::UnknownPeer);
}

TEST_CASE("far boards may be quiet while a run waits for sizes", "[coordinator][lifecycle]") {
  Fleet fleet;
  fleet.start();
  fleet.hello("attic", DataSizes{{3}, {"a", "b"}});
  fleet.hello("cellar");
  fleet.step(PeerMessage{"cellar", Goodbye{{}, GoodbyeReason::Declined, "other columns", {}}});
  for (int beat = 0; beat < 100; ++beat) {
    fleet.step(PeerMessage{"attic", Heartbeat{.run = {}, .round = {}, .quiet_s = 220}});
    REQUIRE(std::get<Heartbeat>(fleet.sent.at(0).second).quiet_s == kQuietMaxS);
    fleet.step(PeerMessage{"cellar", empty_heartbeat()});
    REQUIRE(fleet.sent.empty());
    fleet.now += kFarHeartbeat;
  }
  CHECK(fleet.connected().size() == 2);
  fleet.now += std::chrono::seconds(20);
  fleet.step(TimePassed{});
  CHECK(fleet.life.sizing()->boards().empty());
}

TEST_CASE("a run keeps its machine awake for far boards, and warns if it cannot wait for them",
          "[coordinator][lifecycle]") {
  const bool is_far = GENERATE(false, true), is_hasty = GENERATE(false, true);
  Fleet fleet;
  fleet.deployments.hello("attic", {.is_far = is_far}, true);
  fleet.deployments.note(
      "open",
      RunEnded{{.job = "open", .run = {1}, .boards = {{"attic", {}}}, .joined = {"attic"}}});
  Job job = open_job();
  REQUIRE(job.round.wait >= kFarReturn);
  if (is_hasty) job.round.wait = kFarReturn - std::chrono::seconds(1);
  fleet.life.start(0);
  fleet.life.opened(2, job, {}, nullptr);
  const auto wait = [&fleet](Duration time) {
    for (const Instant end = fleet.now + time; fleet.now < end; fleet.step(TimePassed{}))
      fleet.now += std::chrono::seconds(1);
  };
  wait(std::chrono::seconds(280));
  CHECK(fleet.logged("round.wait_s is too short for 'attic'") == (is_far && is_hasty));
  CHECK(fleet.life.needs_machine_awake() == is_far);
  fleet.life.wake(fleet.now, std::chrono::hours(1));
  wait(std::chrono::seconds(280));
  CHECK(fleet.result.has_value() == !is_far);
  wait(std::chrono::seconds(20));
  CHECK(fleet.result.has_value());
}

TEST_CASE("an idle coordinator refuses an older agent, and offers it no models",
          "[coordinator][lifecycle]") {
  Fleet fleet;
  Hello hello;
  hello.software = "signet 0.12.1800";
  hello.takes_models = true;
  hello.job_version = 10;
  fleet.step(PeerMessage{"1", hello, "attic"});
  REQUIRE(fleet.sent.size() == 1);
  const auto& refusal = std::get<Refuse>(fleet.sent[0].second);
  CHECK((refusal.reason == RefusalReason::Protocol && refusal.serving));
  CHECK(refusal.text ==
        "agent 'attic' runs signet 0.12.1800; this coordinator needs 0.13 or later; upgrade that "
        "agent (`signet upgrade` does from 0.14 on)");
  CHECK(fleet.log == refusal.text + "\n");
  CHECK_FALSE(fleet.connections.find("attic")->takes_offers);

  hello.job_version = 11;
  fleet.step(PeerMessage{"2", hello, "attic"});
  CHECK(fleet.refusal() == RefusalReason::NotBegun);
  CHECK(fleet.connections.find("attic")->takes_offers);
}

TEST_CASE("the heartbeats of an idle board keep it connected, and get no answer",
          "[coordinator][lifecycle]") {
  const Heartbeat idle{{}, {}, Activity::Waiting};
  Fleet fleet;
  fleet.step(PeerMessage{"ada", idle});
  CHECK(fleet.refusal() == RefusalReason::UnknownPeer);
  fleet.hello("ada");
  for (int beat = 0; beat < 10; ++beat) {
    fleet.now += Connection::kSilence / 3;
    fleet.step(PeerMessage{"ada", idle});
    CHECK(fleet.sent.empty());
  }
  CHECK(fleet.connected() == std::vector<std::string>{"ada"});
  SECTION("it still counts itself as part of a run") {
    fleet.step(PeerMessage{"ada", Heartbeat{{}, {}, Activity::Training}});
  }
  SECTION("it is renamed") {
    fleet.step(AgentRenamed{"ada", "bob"});
  }
  REQUIRE(fleet.sent.size() == 1);
  CHECK(fleet.refusal() == RefusalReason::UnknownPeer);
}

TEST_CASE("a waiting board stays when its earlier connection closes", "[coordinator][lifecycle]") {
  Fleet fleet;
  fleet.step(PeerMessage{"old", Hello{}, "attic"});
  fleet.step(PeerMessage{"new", Hello{}, "attic"});
  fleet.step(PeerGone{"old"});
  fleet.step(AgentRenamed{"attic", "roof"});
  CHECK(fleet.connected() == std::vector<std::string>{"roof"});
  fleet.step(PeerGone{"new"});
  CHECK(fleet.connected().empty());
}

TEST_CASE("Sizing sends the open job, and completes it from the answers",
          "[coordinator][lifecycle]") {
  Fleet fleet;
  fleet.start();
  fleet.hello("ada");
  const Welcome welcome = std::get<Welcome>(fleet.sent.at(0).second);
  CHECK(has_open_sizes(*parse_job(welcome.job, "job")));
  CHECK_FALSE(welcome.begun);
  fleet.step(PeerMessage{"ada", Heartbeat{}});
  CHECK(std::get<Heartbeat>(fleet.sent.at(0).second).activity == Activity::Loading);
  fleet.hello("ada", DataSizes{{3}, {"off"}});
  fleet.step(PeerMessage{"ada", Heartbeat{}});
  CHECK(std::get<Heartbeat>(fleet.sent.at(0).second).activity == Activity::Waiting);
  CHECK(fleet.life.sizing()->missing() == 1);
  CHECK_FALSE(fleet.life.needs_machine_awake());
  REQUIRE_FALSE(fleet.result);

  fleet.hello("bob", DataSizes{{3}, {"idle", "on"}});
  REQUIRE((fleet.result && *fleet.result));
  CHECK((*fleet.result)->model.input == std::vector<std::size_t>{3});
  CHECK((*fleet.result)->model.outputs == 3);
  REQUIRE(fleet.sent.size() == 3);  // the welcome, and a request for a hello to each
  CHECK(fleet.refusal() == RefusalReason::UnknownPeer);
  CHECK_FALSE((fleet.life.sizing() != nullptr));
  CHECK(fleet.life.needs_machine_awake());
  fleet.hello("ada");  // while the run is being opened
  CHECK(fleet.refusal() == RefusalReason::NotBegun);
  CHECK(fleet.connections.find("ada")->idle);
}

TEST_CASE("Sizing says that no fault is marked only if it knows no other cause",
          "[coordinator][lifecycle]") {
  Job job = open_job();
  job.data.label_column.clear();
  job.data.normal_class = "normal";
  job.data.gathers_classes = true;
  Fleet fleet;
  fleet.life.start(0);
  fleet.life.opened(1, job, {}, nullptr);
  DataSizes sizes{{3}, {"normal"}};
  fleet.hello("ada", sizes);
  std::string start = "no fault is marked";
  SECTION("nothing is marked") {}
  SECTION("a mark is not used") {
    sizes.has_unused_marks = true;
    start = "there is nothing to learn, because a period has no rows";
  }
  SECTION("a board cannot read its table") {
    fleet.hello("cy");
    fleet.step(PeerMessage{"cy", Goodbye{{}, GoodbyeReason::Declined, "a wrong table", {}}});
    start = "the boards that took part have no marked fault";
  }
  fleet.hello("bob", sizes);
  REQUIRE((fleet.result && !*fleet.result));
  CHECK(fleet.result->error().message.starts_with(start));
}

TEST_CASE("Sizing waits for an agent that still reads, until it answers, leaves or is silent",
          "[coordinator][lifecycle]") {
  Fleet fleet;
  fleet.start();
  fleet.hello("cy");
  fleet.now += std::chrono::seconds(6);
  fleet.hello("ada", DataSizes{{3}, {"off"}});
  fleet.hello("bob", DataSizes{{3}, {"on"}});
  REQUIRE_FALSE(fleet.result);
  std::size_t classes = 2;
  SECTION("it answers") {
    fleet.hello("cy", DataSizes{{4}, {"idle"}});
    classes = 3;
    CHECK(fleet.logged("the shape 3, but the samples of 'cy' have another shape"));
  }
  SECTION("it leaves") {
    fleet.step(PeerMessage{"cy", Goodbye{{}, GoodbyeReason::Failed, "a file is damaged", {}}});
    CHECK(fleet.logged("agent cy left: a file is damaged"));
  }
  SECTION("it is revoked") {
    fleet.step(AgentRevoked{"cy"});
  }
  SECTION("it is silent") {
    fleet.now += open_job().round.silence - std::chrono::seconds(6);
    fleet.step(TimePassed{});
  }
  REQUIRE((fleet.result && *fleet.result));
  CHECK((*fleet.result)->model.outputs == classes);
}

TEST_CASE("Sizing waits a limited time for the boards that were connected at the start",
          "[coordinator][lifecycle]") {
  Fleet fleet;
  fleet.start({"ada", "bob", "cy"});
  const auto pass = [&](Duration time, bool with_cy) {
    for (const Instant end = fleet.now + time; fleet.now <= end && (fleet.life.sizing() != nullptr);
         fleet.now += std::chrono::seconds(1)) {
      if (with_cy) fleet.step(PeerMessage{"cy", Heartbeat{}});
      for (const char* name : {"ada", "bob"}) fleet.step(PeerMessage{name, Heartbeat{}});
    }
  };
  fleet.hello("ada", DataSizes{{3}, {"off"}});
  fleet.hello("bob", DataSizes{{3}, {"on"}});
  CHECK(std::get<Welcome>(fleet.sent.at(0).second).serving);
  REQUIRE_FALSE(fleet.result);
  std::vector<std::string> answered{"ada", "bob"};
  SECTION("it answers late") {
    fleet.hello("cy");
    pass(open_job().round.deadline_max / 2, true);
    fleet.hello("cy", DataSizes{{3}, {"idle"}});
    answered.emplace_back("cy");
  }
  SECTION("it does not come") {
    pass(open_job().round.wait, false);
  }
  SECTION("it reads for ever") {
    fleet.hello("cy");
    pass(open_job().round.deadline_max, true);
  }
  REQUIRE((fleet.result && *fleet.result));
  CHECK((*fleet.result)->model.outputs == answered.size());
}

TEST_CASE("Sizing fails if all boards decline", "[coordinator][lifecycle]") {
  Fleet fleet;
  fleet.start({"ada", "bob"});
  for (const char* name : {"ada", "ada", "bob"}) {
    fleet.hello(name);
    fleet.step(PeerMessage{name, Goodbye{{}, GoodbyeReason::Declined, "no data", {}}});
  }
  CHECK(fleet.log == "agent ada declined the job: no data\nagent bob declined the job: no data\n");
  fleet.now += std::chrono::seconds(1);
  fleet.step(TimePassed{});
  REQUIRE((fleet.result && !*fleet.result));
  CHECK(fleet.result->error().message == "no board can take part. 'ada', 'bob': no data");
  CHECK(fleet.refusal() == RefusalReason::NotBegun);
}

TEST_CASE("a run gives the boards of the last one a moment to come back",
          "[coordinator][lifecycle]") {
  Fleet fleet;
  for (const char* name : {"ada", "bob"}) {
    fleet.hello(name);
    fleet.step(PeerMessage{name, Goodbye{{}, GoodbyeReason::Finished, "", {}}});
    fleet.step(PeerGone{name});
  }
  fleet.start();
  fleet.hello("ada");
  CHECK(fleet.life.phase() == Lifecycle::Phase::Opening);
  fleet.now += Connection::kReturnTime;
  fleet.step(TimePassed{});
  REQUIRE(fleet.life.phase() == Lifecycle::Phase::Sizing);
  CHECK(fleet.life.sizing()->awaited().names() == std::set<std::string>{"ada"});
}

TEST_CASE("Sizing keeps the error of an agent until it returns, is revoked or is renamed",
          "[coordinator][lifecycle]") {
  Fleet fleet;
  fleet.start();
  fleet.hello("ada");
  fleet.step(PeerMessage{"ada", Goodbye{{}, GoodbyeReason::Stopped, "SIGTERM", {}}});
  fleet.hello("cy");
  fleet.step(PeerMessage{"cy", Goodbye{{}, GoodbyeReason::Failed, "a file is damaged", {}}});
  fleet.now += std::chrono::seconds(5);
  fleet.step(TimePassed{});
  CHECK(fleet.life.sizing()->failures() ==
        std::map<std::string, std::string>{{"cy", "a file is damaged"}});
  SECTION("it returns") {
    fleet.hello("cy");
  }
  SECTION("it is revoked") {
    fleet.step(AgentRevoked{"cy"});
  }
  SECTION("it is renamed") {
    fleet.step(AgentRenamed{"cy", "di"});
  }
  CHECK(fleet.life.sizing()->failures().empty());
}

TEST_CASE("Sizing keeps a limited number of errors from agents without keys",
          "[coordinator][lifecycle]") {
  Fleet fleet;
  fleet.start();
  for (std::size_t i = 0; i < kUnreadyMax + 5; ++i) {
    const std::string name = "invented-" + std::to_string(i);
    fleet.hello(name);
    fleet.step(PeerMessage{name, Goodbye{{}, GoodbyeReason::Failed, "no data", {}}});
  }
  CHECK(fleet.life.sizing()->failures().size() == kUnreadyMax);
}

TEST_CASE("Sizing refuses older agents, taken names, strangers and oversized answers",
          "[coordinator][lifecycle]") {
  Fleet fleet;
  fleet.start();
  fleet.hello("old", {}, 0);
  CHECK(fleet.refusal() == RefusalReason::Protocol);
  CHECK(fleet.logged("agent 'old' runs an unknown release; this coordinator needs 0.13 or later"));
  fleet.hello("ada", DataSizes{{3}, {"off", "on"}});
  fleet.hello("ada", DataSizes{{3}, {"off", "on"}}, kJobVersion, "another board");
  CHECK(fleet.refusal() == RefusalReason::NameTaken);
  fleet.step(PeerMessage{"stranger", Heartbeat{}});
  CHECK(fleet.refusal() == RefusalReason::UnknownPeer);
  fleet.hello("bob", DataSizes{{3}, {}, kClassesMax + 1});
  CHECK(fleet.refusal() == RefusalReason::Malformed);
  CHECK(fleet.life.sizing()->missing() == 1);
}

TEST_CASE("answer_file_request gives the job's backbone in chunks, and no other file",
          "[coordinator][lifecycle]") {
  Job job;
  Bytes file(2 * kChunkBytes + 5);
  for (std::size_t i = 0; i < file.size(); ++i) file[i] = static_cast<std::byte>(i % 251);
  const std::string digest = job.data.media.backbone_digest = digest_of_backbone(file);
  job.data.media.backbone_file = std::make_shared<const Bytes>(file);
  Bytes received;
  for (std::uint32_t number = 0; number < 3; ++number) {
    const auto chunk = std::get<FileChunk>(answer_file_request(job, {digest, number}));
    CHECK(chunk.chunks == 3);
    received.insert(received.end(), chunk.data.begin(), chunk.data.end());
  }
  CHECK((received == file));
  CHECK(std::get<Refuse>(answer_file_request(job, {digest, 3})).reason == RefusalReason::Malformed);
  CHECK(std::get<Refuse>(answer_file_request(job, {"00", 0})).reason == RefusalReason::WrongRun);
}

}  // namespace sizing_test
}  // namespace signet
