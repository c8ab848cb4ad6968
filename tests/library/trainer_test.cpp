#include <chrono>
#include <cmath>
#include <cstdlib>
#include <functional>
#include <string>
#include <thread>
#include <vector>

#include <signet/trainer.hpp>

#include "agent/external/trainer_message.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/net/local_socket.hpp"
#include "tests/support/catch.hpp"

namespace signet::library_test {

using namespace std::chrono_literals;

/// The agent's side of the protocol, one message at a time.
class FakeAgent {
 public:
  struct Received {
    TrainerMessage message;
    std::vector<float> values;
  };

  FakeAgent() : listener_(*LocalListener::open(private_socket_path("library-test"))) {}

  const std::string& path() const { return listener_->path(); }
  void accept() { connection_ = listener_->accept(10s); }
  void send(TrainerMessageType type, ByteView payload, std::uint64_t round = 0) {
    TrainerMessage message;
    message.type = type;
    message.round = round;
    message.seed = 7;
    message.bytes = payload.size();
    (void)connection_->send(to_header(message), payload, steady_now() + 10s);
  }
  Received receive() {
    TrainerHeader header{};
    if (!connection_->receive(header, steady_now() + 10s)) return {};
    Received received{*read_header(header), {}};
    received.values.resize(received.message.bytes / sizeof(float));
    const auto into = std::as_writable_bytes(std::span(received.values));
    (void)connection_->receive(into, steady_now() + 10s);
    return received;
  }
  /// Accepts a trainer and tells it of the job.
  Received welcome() {
    accept();
    Received hello = receive();
    send(TrainerMessageType::Welcome,
         view_bytes(std::string_view(R"({"job": "line", "agent": "attic", "batch": 64, )"
                                     R"("micro_batches": 2})")));
    return hello;
  }
  void close() { connection_.reset(); }
  void begin_next_run() {
    const std::string same = path();
    listener_.reset();
    listener_ = *LocalListener::open(same);
    close();
  }

 private:
  std::unique_ptr<LocalListener> listener_;
  std::optional<LocalConnection> connection_;
};

TrainerSettings settings_for(const FakeAgent& agent) {
  TrainerSettings settings;
  settings.parameters = 2;
  settings.samples = 100;
  settings.socket = agent.path();
  settings.gradient = [](std::span<const float> at, const TrainerRound& round) {
    return std::vector<GradientPart>{{{at[0], 1}, 0.5, round.batch / 2}, {{at[1], 2}, 0.25, 32}};
  };
  return settings;
}

/// The error that ends run() while `talk` plays the agent.
std::string error_of(TrainerSettings settings, const std::function<void()>& talk) {
  std::thread agent(talk);
  std::string error = "no error";
  try {
    Trainer(std::move(settings)).run(1);
  } catch (const SignetError& why) {
    error = why.what();
  }
  agent.join();
  return error;
}

const std::vector<float> kParameters{3, 4};
const ByteView kPayload = std::as_bytes(std::span(kParameters));

TEST_CASE("a trainer sends the parts of its gradient, also after its agent restarted",
          "[library]") {
  FakeAgent agent;
  FakeAgent::Received hello, first, second;
  std::thread talk([&] {
    agent.welcome();
    agent.close();
    hello = agent.welcome();
    agent.send(TrainerMessageType::Train, kPayload, 5);
    first = agent.receive();
    second = agent.receive();
  });
  TrainerSettings settings = settings_for(agent);
  std::vector<std::string> waits;
  settings.on_wait = [&](const std::string& why) { waits.push_back(why); };
  Trainer trainer(std::move(settings));
  CHECK(trainer.run(1) == 1);
  talk.join();
  CHECK(waits == std::vector<std::string>{"the agent closed the connection"});
  CHECK(hello.message.parameters == 2);
  CHECK(hello.message.samples == 100);
  CHECK(first.message.type == TrainerMessageType::Part);
  CHECK(first.message.round == 5);
  CHECK(first.message.samples == 32);
  CHECK(first.message.loss == 0.5);
  CHECK(first.values == std::vector<float>{3, 1});
  CHECK(second.message.type == TrainerMessageType::Last);
  CHECK(second.values == std::vector<float>{4, 2});
}

TEST_CASE("a trainer answers a probe with its first part, and does not count it", "[library]") {
  FakeAgent agent;
  FakeAgent::Received hello, probed, trained;
  const std::string error = error_of(settings_for(agent), [&] {
    hello = agent.welcome();
    agent.send(TrainerMessageType::Probe, kPayload, 9);
    probed = agent.receive();
    agent.send(TrainerMessageType::Train, kPayload, 9);
    trained = agent.receive();
  });
  CHECK(error == "no error");
  CHECK(hello.message.round == kTrainerHasProbes);
  CHECK(probed.message.type == TrainerMessageType::Last);
  CHECK(probed.values == std::vector<float>{3, 1});
  CHECK(trained.message.type == TrainerMessageType::Part);
}

TEST_CASE("under its service, a trainer returns for a new run, but not after a missed deadline",
          "[library]") {
  ::setenv("SIGNET_TRAINER_RESTARTS", "1", 1);
  FakeAgent agent;
  std::thread talk([&] {
    agent.welcome();
    agent.close();
    agent.welcome();
    agent.send(TrainerMessageType::Train, kPayload);
    agent.receive();
    agent.receive();
    agent.begin_next_run();
  });
  CHECK(Trainer(settings_for(agent)).run() == 1);
  talk.join();
  ::unsetenv("SIGNET_TRAINER_RESTARTS");
}

TEST_CASE("a trainer judges held-out samples when the agent asks", "[library]") {
  FakeAgent agent;
  FakeAgent::Received result;
  TrainerSettings settings = settings_for(agent);
  settings.held_out = 10;
  settings.evaluate = [](std::span<const float> at) { return HeldOutResult{at[1], 10, 9}; };
  Trainer trainer(std::move(settings));
  std::thread talk([&] {
    agent.welcome();
    agent.send(TrainerMessageType::Evaluate, kPayload);
    result = agent.receive();
    trainer.stop();
  });
  CHECK(trainer.run() == 0);
  talk.join();
  CHECK(result.message.type == TrainerMessageType::Evaluated);
  CHECK(result.message.loss == 4);
  CHECK(result.message.samples == 10);
  CHECK(result.message.count == 9);
}

TEST_CASE("a trainer that an agent refuses, or whose gradient is wrong, says why", "[library]") {
  FakeAgent agent;
  CHECK(error_of(settings_for(agent), [&] {
          agent.accept();
          agent.receive();
          agent.send(TrainerMessageType::Refused, view_bytes(std::string_view("another is here")));
        }) == "the agent refuses this trainer: another is here");
  TrainerSettings settings = settings_for(agent);
  settings.gradient = [](std::span<const float>, const TrainerRound&) {
    return std::vector<GradientPart>{{{1, 2, 3}, 0, 1}};
  };
  CHECK(error_of(settings, [&] {
          agent.welcome();
          agent.send(TrainerMessageType::Train, kPayload);
          agent.receive();
        }) == "the gradient has 3 values, but the model has 2 parameters");
  settings.gradient = nullptr;
  CHECK(error_of(settings, [] {}) == "a trainer needs parameters, samples and gradient");
}

}  // namespace signet::library_test
