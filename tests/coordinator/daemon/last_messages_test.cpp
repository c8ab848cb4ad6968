// An agent may exit while the coordinator still answers its earlier messages.
#include <functional>
#include <string>
#include <vector>

#include "coordinator/daemon/agent_port.hpp"
#include "coordinator/daemon/waiting_view.hpp"
#include "core/wire/codec.hpp"
#include "tests/core/platform/transport_support.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace last_messages_test {

using Messages = std::vector<std::vector<Bytes>>;

constexpr int kQueue = 2000;

std::vector<Bytes> hello() {
  Hello message;
  message.name = "attic";
  message.job_version = kJobVersion;
  message.takes_models = true;
  return encode(message);
}

/// The agents' socket, with the state machines behind it.
struct Loop {
  test::Coordinator transport = test::open_coordinator("tcp://127.0.0.1:0", kQueue);
  Connections connections;
  ModelServer models{*transport, nullptr, connections};
  Lifecycle life{connections, models.deployments(), false, steady_now()};
  WaitingView view{life, nullptr, false, {}};
  Waker waker;
  UpkeepServer upkeep{*transport, connections, models, steady_now()};
  AgentPort port{*transport, nullptr, connections,
                 models,     upkeep,  [this](const CoordinatorEvent& event) { dispatch(event); }};

  void dispatch(const CoordinatorEvent& event) {
    life.receive(steady_now(), event);
    models.note(event);
    while (const auto action = life.next())
      if (const auto* to = std::get_if<SendTo>(&*action)) port.send(*to);
  }

  /// Runs `steps` while a job waits for the sizes of the boards' data.
  void with_open_job(const std::function<void()>& steps) {
    const auto job = parse_job(R"(name = "open"
data = { format = "csv", label = "state" }
model.layers = [{ type = "dense" }])",
                               "job");
    REQUIRE(job);
    life.start(0);
    life.opened(1, *job, {}, nullptr);
    steps();
  }

  /// The loop gets the messages only after their connection has closed.
  void receive_after_exit(const Messages& messages) {
    auto agent = test::open_agent(transport->agent_endpoint(), test::kMessageMax, kQueue);
    const std::string peer = test::introduce(*agent, *transport, "attic");
    for (const auto& message : messages) REQUIRE(agent->send(message));
    agent.reset();
    REQUIRE(test::eventually([&] {
      return transport->open_peers().empty() && transport->deliver(peer, hello()) == Sent::NoPeer;
    }));
    while (transport->wait(waker, Duration::zero())) port.receive();
  }
};

TEST_CASE("the error of an agent is kept if answers to it cannot be sent any more",
          "[coordinator][daemon]") {
  // The larger number needs several turns of the loop.
  const std::size_t heartbeats = GENERATE(0U, 1000U);
  Messages messages{hello()};
  messages.insert(messages.end(), heartbeats, encode(Heartbeat{}));
  messages.push_back(encode(Goodbye{{}, GoodbyeReason::Failed, "a file is damaged", {}}));
  Loop loop;
  loop.with_open_job([&] {
    loop.receive_after_exit(messages);
    const auto agents = loop.view.agents("", steady_now()).agents;
    REQUIRE(agents.size() == 1);
    CHECK(agents[0].failed);
    CHECK(agents[0].remark.find("a file is damaged") != std::string::npos);
  });
}

TEST_CASE("a job does not wait for an agent that has exited without a goodbye",
          "[coordinator][daemon]") {
  Loop loop;
  loop.with_open_job([&] {
    loop.receive_after_exit({hello()});
    CHECK(loop.models.knows("attic"));
    CHECK(loop.view.agents("", steady_now()).agents.empty());
  });
}

TEST_CASE("the last report of a board is kept if offers to it cannot be sent any more",
          "[coordinator][daemon]") {
  const ModelReport report{AgentStage::Fetching, 1, {BoardModel{"rooms", 7}}};
  Loop loop;
  loop.receive_after_exit({hello(), {encode_model_message(report)}});
  CHECK(loop.models.deployments().record().boards.at("attic").models == report.models);
  CHECK_FALSE(loop.models.answer("", 1, steady_now()).boards.at(0).connected);
  CHECK_FALSE(loop.models.boards_fetch(steady_now()));
}

}  // namespace last_messages_test
}  // namespace signet
