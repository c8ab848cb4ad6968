#include "coordinator/round/lobby/lobby.hpp"

#include <chrono>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "coordinator/roster/roster.hpp"
#include "coordinator/round/file_server.hpp"
#include "core/job/open_sizes.hpp"
#include "core/wire/codec.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace lobby_test {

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
  Lobby lobby{open_job(), {}};
  Instant now{std::chrono::seconds(50)};
  std::vector<std::pair<PeerId, Message>> sent;  ///< in the last step
  std::string log;

  void step(const CoordinatorEvent& event) {
    CoordinatorActions actions;
    lobby.step(now, event, actions);
    sent.clear();
    for (const CoordinatorAction& action : actions) {
      if (const auto* note = std::get_if<Note>(&action)) {
        log += note->text + "\n";
        continue;
      }
      const auto& send = std::get<SendTo>(action);
      sent.emplace_back(send.peer,
                        *decode(std::vector<ByteView>(send.frames.begin(), send.frames.end())));
    }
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

RefusalReason answer_to(Lobby& lobby, Instant now, const PeerMessage& message) {
  CoordinatorActions actions;
  lobby.step(now, message, actions);
  const ByteView frame = std::get<SendTo>(actions.at(0)).frames.front();
  return std::get<Refuse>(*decode({&frame, 1})).reason;
}

TEST_CASE("boards wait without a run until they are gone or silent", "[coordinator][round]") {
  Lobby lobby;
  CoordinatorActions actions;
  const Instant start{};
  CHECK(answer_to(lobby, start, {"1", Heartbeat{}, "attic"}) == RefusalReason::UnknownPeer);
  CHECK(answer_to(lobby, start, {"1", Hello{}, "attic"}) == RefusalReason::NotBegun);
  CHECK(answer_to(lobby, start, {"2", Hello{}, "cellar"}) == RefusalReason::NotBegun);
  CHECK(answer_to(lobby, start, {"3", Hello{}, ""}) == RefusalReason::NotBegun);
  CHECK(lobby.boards().size() == 2);
  lobby.step(start + Lobby::kCheckEvery, TimePassed{}, actions);
  CHECK(actions.empty());
  lobby.step(start + Lobby::kCheckEvery, PeerGone{"1"}, actions);
  CHECK(lobby.boards().size() == 1);
  CHECK(lobby.boards().contains("cellar"));
  lobby.step(start + Lobby::kSilence, TimePassed{}, actions);
  CHECK(lobby.boards().empty());
}

TEST_CASE("the heartbeats of an idle board keep it connected, and get no answer",
          "[coordinator][round]") {
  const Heartbeat idle{{}, {}, Activity::Waiting};
  Fleet fleet;
  fleet.lobby = {};
  fleet.step(PeerMessage{"ada", idle});
  CHECK(fleet.refusal() == RefusalReason::UnknownPeer);
  fleet.hello("ada");
  for (int beat = 0; beat < 10; ++beat) {
    fleet.now += Lobby::kSilence / 3;
    fleet.step(PeerMessage{"ada", idle});
    CHECK(fleet.sent.empty());
  }
  CHECK(fleet.lobby.boards_to_await(fleet.now) == std::vector<std::string>{"ada"});
  SECTION("it still counts itself as part of a run") {
    fleet.step(PeerMessage{"ada", Heartbeat{{}, {}, Activity::Training}});
  }
  SECTION("it is renamed") {
    fleet.step(AgentRenamed{"ada", "bob"});
  }
  REQUIRE(fleet.sent.size() == 1);
  CHECK(fleet.refusal() == RefusalReason::UnknownPeer);
}

TEST_CASE("a waiting board stays when its earlier connection closes", "[coordinator][round]") {
  Lobby lobby;
  CoordinatorActions actions;
  lobby.step({}, PeerMessage{"old", Hello{}, "attic"}, actions);
  lobby.step({}, PeerMessage{"new", Hello{}, "attic"}, actions);
  lobby.step({}, PeerGone{"old"}, actions);
  CHECK(lobby.boards().contains("attic"));
  lobby.step({}, AgentRenamed{"attic", "roof"}, actions);
  CHECK(lobby.boards().size() == 1);
  CHECK(lobby.boards().contains("roof"));
  lobby.step({}, PeerGone{"new"}, actions);
  CHECK(lobby.boards().empty());
}

TEST_CASE("Lobby sends the open job, and completes it from the answers", "[coordinator][round]") {
  Fleet fleet;
  fleet.hello("ada");
  const Welcome welcome = std::get<Welcome>(fleet.sent.at(0).second);
  CHECK(has_open_sizes(*parse_job(welcome.job, "job")));
  CHECK_FALSE(welcome.begun);
  fleet.step(PeerMessage{"ada", Heartbeat{}});
  CHECK(std::get<Heartbeat>(fleet.sent.at(0).second).activity == Activity::Loading);
  fleet.hello("ada", DataSizes{{3}, {"off"}});
  fleet.step(PeerMessage{"ada", Heartbeat{}});
  CHECK(std::get<Heartbeat>(fleet.sent.at(0).second).activity == Activity::Waiting);
  CHECK(fleet.lobby.missing() == 1);
  REQUIRE_FALSE(fleet.lobby.result());

  fleet.hello("bob", DataSizes{{3}, {"idle", "on"}});
  REQUIRE((fleet.lobby.result() && *fleet.lobby.result()));
  CHECK((*fleet.lobby.result())->model.input == std::vector<std::size_t>{3});
  CHECK((*fleet.lobby.result())->model.outputs == 3);
  REQUIRE(fleet.sent.size() == 3);  // the welcome, and a request for a hello to each
  CHECK(fleet.refusal() == RefusalReason::UnknownPeer);
  CHECK_FALSE(fleet.lobby.has_job());
  fleet.hello("ada");  // while the run is being opened
  CHECK(fleet.refusal() == RefusalReason::NotBegun);
  CHECK(fleet.lobby.boards().size() == 1);
}

TEST_CASE("Lobby waits for an agent that still reads, until it answers, leaves or is silent",
          "[coordinator][round]") {
  Fleet fleet;
  fleet.hello("cy");
  fleet.now += std::chrono::seconds(6);
  fleet.hello("ada", DataSizes{{3}, {"off"}});
  fleet.hello("bob", DataSizes{{3}, {"on"}});
  REQUIRE_FALSE(fleet.lobby.result());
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
  REQUIRE((fleet.lobby.result() && *fleet.lobby.result()));
  CHECK((*fleet.lobby.result())->model.outputs == classes);
}

TEST_CASE("Lobby waits a limited time for the boards that were connected at the start",
          "[coordinator][round]") {
  Fleet fleet;
  fleet.lobby = Lobby(open_job(), {}, {"ada", "bob", "cy"}, true, fleet.now);
  const auto pass = [&](Duration time, bool with_cy) {
    for (const Instant end = fleet.now + time; fleet.now <= end && fleet.lobby.has_job();
         fleet.now += std::chrono::seconds(1)) {
      if (with_cy) fleet.step(PeerMessage{"cy", Heartbeat{}});
      for (const char* name : {"ada", "bob"}) fleet.step(PeerMessage{name, Heartbeat{}});
    }
  };
  fleet.hello("ada", DataSizes{{3}, {"off"}});
  fleet.hello("bob", DataSizes{{3}, {"on"}});
  CHECK(std::get<Welcome>(fleet.sent.at(0).second).serving);
  REQUIRE_FALSE(fleet.lobby.result());
  std::vector<std::string> answered{"ada", "bob"};
  SECTION("it answers late") {
    fleet.hello("cy");
    pass(open_job().round.deadline_max / 2, true);
    fleet.hello("cy", DataSizes{{3}, {"idle"}});
    answered.emplace_back("cy");
  }
  SECTION("it does not come") {
    pass(open_job().round.silence, false);
  }
  SECTION("it reads for ever") {
    fleet.hello("cy");
    pass(open_job().round.deadline_max, true);
  }
  REQUIRE((fleet.lobby.result() && *fleet.lobby.result()));
  CHECK((*fleet.lobby.result())->model.outputs == answered.size());
  CHECK(fleet.lobby.boards_to_await(fleet.now) == answered);
}

TEST_CASE("Lobby fails if all boards decline", "[coordinator][round]") {
  Fleet fleet;
  fleet.lobby = Lobby(open_job(), {}, {"ada", "bob"}, true, fleet.now);
  for (const char* name : {"ada", "ada", "bob"}) {
    fleet.hello(name);
    fleet.step(PeerMessage{name, Goodbye{{}, GoodbyeReason::Declined, "no data", {}}});
  }
  CHECK(fleet.log == "agent ada declined the job: no data\nagent bob declined the job: no data\n");
  fleet.now += std::chrono::seconds(1);
  fleet.step(TimePassed{});
  REQUIRE((fleet.lobby.result() && !*fleet.lobby.result()));
  CHECK(fleet.lobby.result()->error().message == "no board can take part. 'ada', 'bob': no data");
  CHECK(fleet.refusal() == RefusalReason::NotBegun);
}

TEST_CASE("the boards of a run that has just ended count as connected", "[coordinator][round]") {
  Fleet fleet;
  fleet.lobby = {};
  fleet.lobby.expect_back({"ada", "bob", "cy"}, fleet.now);
  fleet.hello("ada");
  fleet.hello("cy");
  fleet.step(PeerGone{"cy"});
  CHECK(fleet.lobby.boards_to_await(fleet.now) == std::vector<std::string>{"bob", "ada"});
  CHECK(fleet.lobby.boards_to_await(fleet.now + Lobby::kReturnTime) ==
        std::vector<std::string>{"ada"});
}

TEST_CASE("Lobby keeps the error of an agent until it returns, is revoked or is renamed",
          "[coordinator][round]") {
  Fleet fleet;
  fleet.hello("ada");
  fleet.step(PeerMessage{"ada", Goodbye{{}, GoodbyeReason::Stopped, "SIGTERM", {}}});
  fleet.hello("cy");
  fleet.step(PeerMessage{"cy", Goodbye{{}, GoodbyeReason::Failed, "a file is damaged", {}}});
  fleet.now += std::chrono::hours(1);
  fleet.step(TimePassed{});
  CHECK(fleet.lobby.failures() == std::map<std::string, std::string>{{"cy", "a file is damaged"}});
  SECTION("it returns") {
    fleet.hello("cy");
  }
  SECTION("it is revoked") {
    fleet.step(AgentRevoked{"cy"});
  }
  SECTION("it is renamed") {
    fleet.step(AgentRenamed{"cy", "di"});
  }
  CHECK(fleet.lobby.failures().empty());
}

TEST_CASE("Lobby keeps a limited number of errors from agents without keys",
          "[coordinator][round]") {
  Fleet fleet;
  for (std::size_t i = 0; i < kUnreadyMax + 5; ++i) {
    const std::string name = "invented-" + std::to_string(i);
    fleet.hello(name);
    fleet.step(PeerMessage{name, Goodbye{{}, GoodbyeReason::Failed, "no data", {}}});
  }
  CHECK(fleet.lobby.failures().size() == kUnreadyMax);
}

TEST_CASE("Lobby refuses older agents, taken names, strangers and oversized answers",
          "[coordinator][round]") {
  Fleet fleet;
  fleet.hello("old", {}, 0);
  CHECK(fleet.refusal() == RefusalReason::Protocol);
  CHECK(fleet.logged("the job has no model.input, which the version of agent 'old' does not know"));
  fleet.hello("ada", DataSizes{{3}, {"off", "on"}});
  fleet.hello("ada", DataSizes{{3}, {"off", "on"}}, kJobVersion, "another board");
  CHECK(fleet.refusal() == RefusalReason::NameTaken);
  fleet.step(PeerMessage{"stranger", Heartbeat{}});
  CHECK(fleet.refusal() == RefusalReason::UnknownPeer);
  fleet.hello("bob", DataSizes{{3}, {}, kClassesMax + 1});
  CHECK(fleet.refusal() == RefusalReason::Malformed);
  CHECK(fleet.lobby.missing() == 1);
}

TEST_CASE("answer_file_request gives the job's backbone in chunks, and no other file",
          "[coordinator][round]") {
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

}  // namespace lobby_test
}  // namespace signet
