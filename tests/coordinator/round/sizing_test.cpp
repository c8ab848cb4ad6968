#include "coordinator/round/sizing.hpp"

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
  Sizing sizing{open_job()};
  Instant now{std::chrono::seconds(50)};
  std::vector<std::pair<PeerId, Message>> sent;  ///< in the last step
  std::string log;

  void step(const CoordinatorEvent& event) {
    CoordinatorActions actions;
    sizing.step(now, event, actions);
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

TEST_CASE("Sizing sends the open job, and completes it from the answers", "[coordinator][round]") {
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
  CHECK(fleet.sizing.missing() == 1);
  REQUIRE_FALSE(fleet.sizing.result());

  fleet.hello("bob", DataSizes{{3}, {"idle", "on"}});
  REQUIRE((fleet.sizing.result() && *fleet.sizing.result()));
  CHECK((*fleet.sizing.result())->model.input == std::vector<std::size_t>{3});
  CHECK((*fleet.sizing.result())->model.outputs == 3);
  REQUIRE(fleet.sent.size() == 3);  // the welcome, and a request for a hello to each
  CHECK(fleet.refusal() == RefusalReason::UnknownPeer);
  CHECK(fleet.sizing.deadline() == kNever);
}

TEST_CASE("Sizing waits for an agent that still reads, until it answers, leaves or is silent",
          "[coordinator][round]") {
  Fleet fleet;
  fleet.hello("cy");
  fleet.now += std::chrono::seconds(6);
  fleet.hello("ada", DataSizes{{3}, {"off"}});
  fleet.hello("bob", DataSizes{{3}, {"on"}});
  REQUIRE_FALSE(fleet.sizing.result());
  std::size_t classes = 2;
  SECTION("it answers") {
    fleet.hello("cy", DataSizes{{4}, {"idle"}});
    classes = 3;
    CHECK(fleet.logged("the shape 3, but those of 'cy' differ"));
  }
  SECTION("it leaves") {
    fleet.step(PeerMessage{"cy", Goodbye{{}, GoodbyeReason::Failed, "a file is damaged", {}}});
    CHECK(fleet.logged("agent cy left: a file is damaged"));
  }
  SECTION("it is revoked") {
    fleet.step(AgentRevoked{"cy"});
  }
  SECTION("it is silent") {
    while (fleet.sizing.deadline() != kNever) {
      fleet.now = fleet.sizing.deadline();
      fleet.step(TimePassed{});
    }
  }
  REQUIRE((fleet.sizing.result() && *fleet.sizing.result()));
  CHECK((*fleet.sizing.result())->model.outputs == classes);
}

TEST_CASE("Sizing keeps the error of an agent until it returns, is revoked or is renamed",
          "[coordinator][round]") {
  Fleet fleet;
  fleet.hello("ada");
  fleet.step(PeerMessage{"ada", Goodbye{{}, GoodbyeReason::Stopped, "SIGTERM", {}}});
  fleet.hello("cy");
  fleet.step(PeerMessage{"cy", Goodbye{{}, GoodbyeReason::Failed, "a file is damaged", {}}});
  fleet.now += std::chrono::hours(1);
  fleet.step(TimePassed{});
  CHECK(fleet.sizing.failures() == std::map<std::string, std::string>{{"cy", "a file is damaged"}});
  SECTION("it returns") {
    fleet.hello("cy");
  }
  SECTION("it is revoked") {
    fleet.step(AgentRevoked{"cy"});
  }
  SECTION("it is renamed") {
    fleet.step(AgentRenamed{"cy", "di"});
  }
  CHECK(fleet.sizing.failures().empty());
}

TEST_CASE("Sizing keeps a limited number of errors from agents without keys",
          "[coordinator][round]") {
  Fleet fleet;
  for (std::size_t i = 0; i < kUnreadyMax + 5; ++i) {
    const std::string name = "invented-" + std::to_string(i);
    fleet.hello(name);
    fleet.step(PeerMessage{name, Goodbye{{}, GoodbyeReason::Failed, "no data", {}}});
  }
  CHECK(fleet.sizing.failures().size() == kUnreadyMax);
}

TEST_CASE("Sizing refuses older agents, taken names, strangers and oversized answers",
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
  CHECK(fleet.sizing.missing() == 1);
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

}  // namespace sizing_test
}  // namespace signet
