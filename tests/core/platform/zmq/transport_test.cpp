#include "core/platform/net/transport.hpp"

#include <thread>

#include <signal.h>

#include "core/platform/files/files.hpp"
#include "core/platform/net/socket_owner.hpp"
#include "tests/core/platform/transport_support.hpp"
#include "tests/core/platform/words.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace transport_test {

using namespace test;
using Texts = std::vector<std::string>;

TEST_CASE("requests arrive with their sender, and replies reach that sender alone",
          "[core][platform][transport]") {
  const auto coordinator = open_coordinator();
  const auto a = open_agent(coordinator->agent_endpoint());
  const auto b = open_agent(coordinator->agent_endpoint());
  const std::string peer_a = introduce(*a, *coordinator, "a");
  const std::string peer_b = introduce(*b, *coordinator, "b");
  REQUIRE(peer_a != peer_b);

  REQUIRE(coordinator->send(peer_b, {text_bytes("for b"), text_bytes(""), text_bytes("!")}));
  REQUIRE(coordinator->send(peer_a, {text_bytes("for a")}));
  Received got;
  REQUIRE(take(*a, got));
  CHECK(texts(got) == Texts{"for a"});
  CHECK(got.peer.empty());
  REQUIRE(take(*b, got));
  CHECK(texts(got) == Texts{"for b", "", "!"});
  CHECK_FALSE(a->receive(got));
  CHECK_FALSE(b->receive(got));
}

// tests/lifecycle/other_users_test.py has the coordinators of other users.
TEST_CASE("an agent that refuses strangers follows its user's coordinator through restarts",
          "[core][platform][transport]") {
  auto coordinator = open_coordinator("tcp://127.0.0.1:" + std::to_string(free_ports()));
  const std::string address = coordinator->agent_endpoint();
  const auto opened = AgentTransport::open(
      {.coordinator = address, .message_max = kMessageMax, .refuses_strangers = true});
  REQUIRE(opened);
  AgentTransport& agent = **opened;
  Received got;
  if (!tells_socket_owners()) {
    CHECK(eventually([&] {
      return !take_soon(agent, got) && agent.trouble() == AgentTransport::Trouble::Stranger;
    }));
    CHECK_FALSE(agent.send({text_bytes("hello")}));
    return;
  }
  for (int start = 0; start < 4; ++start) {
    REQUIRE(coordinator->send(introduce(agent, *coordinator, "a"), {text_bytes("welcome")}));
    REQUIRE(take(agent, got));
    CHECK(texts(got) == Texts{"welcome"});
    CHECK(agent.trouble() == AgentTransport::Trouble::None);
    coordinator.reset();
    coordinator = open_coordinator(address);
  }
}

TEST_CASE("a closed connection is noticed without a message", "[core][platform][transport]") {
  const auto coordinator = open_coordinator();
  auto a = open_agent(coordinator->agent_endpoint());
  const auto b = open_agent(coordinator->agent_endpoint());
  const std::string peer_a = introduce(*a, *coordinator, "a");
  const std::string peer_b = introduce(*b, *coordinator, "b");
  CHECK(coordinator->open_peers() == std::set<std::string>{peer_a, peer_b});
  a.reset();
  CHECK(eventually([&] { return coordinator->open_peers() == std::set<std::string>{peer_b}; }));
  CHECK(coordinator->traffic().sent == 0);
}

TEST_CASE("messages of one sender stay in order", "[core][platform][transport]") {
  const auto coordinator = open_coordinator();
  const auto agent = open_agent(coordinator->agent_endpoint());
  const std::string peer = introduce(*agent, *coordinator, "a");
  for (int i = 0; i < 50; ++i) REQUIRE(agent->send({text_bytes(std::to_string(i))}));
  for (int i = 0; i < 50; ++i) {
    Received got;
    REQUIRE(take(*coordinator, got));
    CHECK(got.peer == peer);
    CHECK(texts(got) == Texts{std::to_string(i)});
  }
}

TEST_CASE("an update reaches the given peers, in order", "[core][platform][transport]") {
  const auto coordinator = open_coordinator();
  const auto a = open_agent(coordinator->agent_endpoint());
  const auto b = open_agent(coordinator->agent_endpoint());
  const std::string peer_a = introduce(*a, *coordinator, "a");
  const std::string peer_b = introduce(*b, *coordinator, "b");
  const Bytes signs = noise(73'000, 1);
  const auto before = coordinator->traffic().sent;
  REQUIRE(coordinator->send(peer_a, {text_bytes("before")}));
  CHECK(coordinator->publish({signs}, {peer_a, peer_b}).empty());
  REQUIRE(coordinator->send(peer_a, {text_bytes("after")}));
  CHECK(coordinator->traffic().sent - before == 2 * (73'000 + 9) + 8 + 7);
  Received got;
  REQUIRE(take(*b, got));
  CHECK(to_bytes(got.frames[0]->bytes()) == signs);
  REQUIRE(take(*a, got));
  CHECK(texts(got) == Texts{"before"});
  REQUIRE(take(*a, got));
  CHECK(to_bytes(got.frames[0]->bytes()) == signs);
  REQUIRE(take(*a, got));
  CHECK(texts(got) == Texts{"after"});
}

TEST_CASE("a peer with a full queue gets no updates until it sends a message",
          "[core][platform][transport]") {
  const auto coordinator = open_coordinator();
  const auto agent = open_agent(coordinator->agent_endpoint());
  const std::string peer = introduce(*agent, *coordinator, "a");
  const Bytes large = noise(kMessageMax, 1);
  std::uint64_t published = 0;
  REQUIRE(eventually([&] {
    coordinator->publish({large}, {peer});
    ++published;
    return coordinator->traffic().lost > 0;
  }));
  Received got;
  const auto lost = coordinator->traffic().lost;
  for (std::uint64_t taken = 0; taken < published - lost; ++taken) REQUIRE(take(*agent, got));
  coordinator->publish({text_bytes("missed")}, {peer});
  CHECK(coordinator->traffic().lost == lost + 1);
  // The socket may not have heard yet that its queue has room again.
  REQUIRE(eventually([&] { return coordinator->send(peer, {text_bytes("an answer")}); }));
  REQUIRE(take(*agent, got));
  CHECK(texts(got) == Texts{"an answer"});
  REQUIRE(agent->send({text_bytes("here")}));
  REQUIRE(take(*coordinator, got));
  coordinator->publish({text_bytes("heard")}, {peer});
  REQUIRE(take(*agent, got));
  CHECK(texts(got) == Texts{"heard"});
}

TEST_CASE("publish() returns the peers whose connections are closed",
          "[core][platform][transport]") {
  const auto coordinator = open_coordinator();
  auto gone = open_agent(coordinator->agent_endpoint());
  const auto here = open_agent(coordinator->agent_endpoint());
  const std::string peer_gone = introduce(*gone, *coordinator, "a");
  const std::string peer_here = introduce(*here, *coordinator, "b");
  gone.reset();
  REQUIRE(eventually([&] { return is_gone(*coordinator, peer_gone); }));
  CHECK(coordinator->publish({text_bytes("update")}, {peer_gone, peer_here}) == Texts{peer_gone});
}

TEST_CASE("traffic is the frames with their ZMTP headers, on both sides",
          "[core][platform][transport]") {
  const auto coordinator = open_coordinator();
  const auto agent = open_agent(coordinator->agent_endpoint());
  const std::string peer = introduce(*agent, *coordinator, "a");
  // "a" with its header of 2.
  CHECK(agent->traffic().sent == 3);
  CHECK(coordinator->traffic().received == 3);

  REQUIRE(agent->send({noise(0, 1), noise(255, 1), noise(256, 1)}));
  Received got;
  REQUIRE(take(*coordinator, got));
  CHECK(agent->traffic().sent == 3 + (0 + 2) + (255 + 2) + (256 + 9));
  CHECK(coordinator->traffic().received == agent->traffic().sent);

  REQUIRE(coordinator->send(peer, {noise(1000, 2)}));
  REQUIRE(take(*agent, got));
  CHECK(coordinator->traffic().sent == 1009);
  CHECK(agent->traffic().received == 1009);
}

TEST_CASE("waiting ends with the timeout, the waker or a signal", "[core][platform][transport]") {
  const auto coordinator = open_coordinator();
  const auto agent = open_agent(coordinator->agent_endpoint());
  Waker waker;
  const auto wait_both = [&](Duration timeout) {
    const Instant begin = steady_now();
    const bool any = coordinator->wait(waker, timeout) || agent->wait(waker, timeout);
    CHECK_FALSE(any);
    return steady_now() - begin;
  };
  CHECK(wait_both(std::chrono::microseconds(-5)) < kPatience);
  CHECK(wait_both(std::chrono::microseconds(1500)) >= std::chrono::microseconds(1500));
  waker.wake();
  CHECK(wait_both(Duration::max()) < kPatience);
  waker.drain();

  struct sigaction ours = {}, former = {};
  ours.sa_handler = [](int) {};
  ::sigaction(SIGALRM, &ours, &former);
  const itimerval often{{0, 20'000}, {0, 20'000}}, never{};
  ::setitimer(ITIMER_REAL, &often, nullptr);
  CHECK(wait_both(2 * kPatience) < kPatience);
  ::setitimer(ITIMER_REAL, &never, nullptr);
  ::sigaction(SIGALRM, &former, nullptr);
}

TEST_CASE("another thread's wake-up ends a wait", "[core][platform][transport]") {
  const auto coordinator = open_coordinator();
  Waker waker;
  std::thread other([&] { waker.wake(); });
  const Instant begin = steady_now();
  CHECK_FALSE(coordinator->wait(waker, kPatience));
  CHECK(steady_now() - begin < kPatience);
  other.join();
}

TEST_CASE("the last message before a transport goes still leaves", "[core][platform][transport]") {
  const auto coordinator = open_coordinator();
  auto agent = open_agent(coordinator->agent_endpoint());
  introduce(*agent, *coordinator, "a");
  REQUIRE(agent->send({noise(90'000, 1)}));
  agent.reset();
  Received got;
  REQUIRE(take(*coordinator, got));
  CHECK(got.frames.front()->bytes().size() == 90'000);
}

TEST_CASE("a coordinator listens on the port that it is given, and on no neighbour",
          "[core][platform][transport]") {
  const unsigned port = free_ports();
  const auto address = "tcp://127.0.0.1:" + std::to_string(port);
  const auto coordinator = CoordinatorTransport::open(
      {address, kMessageMax, 4,
       CoordinatorTransport::Encryption{make_key_pair(), [](const std::string&) { return true; }}});
  REQUIRE(coordinator);
  CHECK((*coordinator)->agent_endpoint() == address);
  CHECK_FALSE(PortHolder(port).open());
  CHECK(PortHolder(port + 1).open());
  CHECK(PortHolder(port + 2).open());
}

TEST_CASE("a port in use is Unavailable and names address and remedy",
          "[core][platform][transport]") {
  const auto first = open_coordinator();
  const auto control = CoordinatorTransport::open({first->agent_endpoint(), kMessageMax, 4});
  REQUIRE_FALSE(control);
  CHECK(control.error().kind == ErrorKind::Unavailable);
  CHECK(
      control.error().message ==
      first->agent_endpoint() +
          ": the port is in use; stop the other coordinator or choose another port with --listen");
}

TEST_CASE("invalid addresses are refused with the reason", "[core][platform][transport]") {
  struct Case {
    std::string listen;
    ErrorKind kind;
    std::string reason;
  };
  for (const auto& [listen, kind, reason] :
       std::vector<Case>{{"127.0.0.1:7300", ErrorKind::Malformed, "tcp://192.168.1.10:7300"},
                         {"tcp://no host:7300", ErrorKind::Malformed, "an invalid character"},
                         {"tcp://192.0.2.1:7300", ErrorKind::Unavailable, "no such address"}}) {
    INFO(listen);
    const auto opened = CoordinatorTransport::open({listen, kMessageMax, 4});
    REQUIRE_FALSE(opened);
    CHECK(opened.error().kind == kind);
    CHECK(words_missing(opened.error().message, {reason}) == "");
  }
  for (const char* coordinator :
       {"laptop:7300", "tcp://laptop", "tcp://laptop:0", "tcp://*:7300", "tcp://a b:7300"}) {
    INFO(coordinator);
    const auto opened = AgentTransport::open({coordinator, kMessageMax, 4});
    REQUIRE_FALSE(opened);
    CHECK(opened.error().kind == ErrorKind::Malformed);
    CHECK(words_missing(opened.error().message, {coordinator, "tcp://192.168.1.10:7300"}) == "");
  }
}

TEST_CASE("an agent without an address connects to the address that is found",
          "[core][platform][transport]") {
  const auto coordinator = open_coordinator();
  const auto agent = open_agent("");
  CHECK_FALSE(agent->connected());
  CHECK_FALSE(agent->send({text_bytes("nobody hears this")}));
  CHECK(agent->reconnect());
  REQUIRE(agent->use_found({"tcp://127.0.0.1:1", coordinator->agent_endpoint()}));
  introduce(*agent, *coordinator, "found");
  CHECK(agent->connected());
}

TEST_CASE("a working connection is kept when other addresses are found",
          "[core][platform][transport]") {
  const auto coordinator = open_coordinator(), other = open_coordinator();
  const auto agent = open_agent(coordinator->agent_endpoint());
  const auto peer = introduce(*agent, *coordinator, "here");
  REQUIRE(agent->use_found({other->agent_endpoint()}));
  CHECK(agent->connected());
  REQUIRE(coordinator->send(peer, {text_bytes("still here")}));
  Received got;
  REQUIRE(take(*agent, got));
  CHECK(texts(got) == Texts{"still here"});
}

TEST_CASE("a found address that cannot be read changes nothing", "[core][platform][transport]") {
  const auto coordinator = open_coordinator();
  const auto agent = open_agent("");
  const auto used = agent->use_found({coordinator->agent_endpoint(), "tcp://*:7300"});
  REQUIRE_FALSE(used);
  CHECK(used.error().kind == ErrorKind::Malformed);
  CHECK_FALSE(agent->connected());
}

TEST_CASE("an agent is back soon after a restart, however many dead addresses it knows",
          "[core][platform][transport]") {
  auto coordinator = open_coordinator();
  const CoordinatorTransport::Options same{coordinator->agent_endpoint(), kMessageMax, 64};
  // Two that take a connection and say nothing, two where nobody is, and a name that is none.
  const SilentPort silent, hung;
  const auto agent = open_agent(silent.endpoint() + ",tcp://127.0.0.1:1," + hung.endpoint() + "," +
                                same.listen + ",tcp://127.0.0.1:2,tcp://a..local:7300");
  introduce(*agent, *coordinator, "before");
  REQUIRE(coordinator->send(introduce(*agent, *coordinator, "once more"), {text_bytes("hello")}));
  Received got;
  REQUIRE(take(*agent, got));
  const std::uint64_t connections = agent->connections();
  coordinator.reset();
  const Waker nobody;
  REQUIRE(eventually([&] {
    agent->wait(nobody, std::chrono::milliseconds(20));
    return !agent->connected();
  }));
  REQUIRE(agent->reconnect());

  auto reopened = CoordinatorTransport::open(same);
  REQUIRE(reopened);
  const Instant began = steady_now();
  introduce(*agent, **reopened, "after");
  CHECK(seconds(steady_now() - began) < 5);  // a handshake that nobody answers takes 10 s
  CHECK(agent->connections() > connections);
  CHECK(agent->trouble() == AgentTransport::Trouble::None);
}

TEST_CASE("a connection that is closed in the middle of a handshake is no wrong key yet",
          "[core][platform][transport]") {
  const RudePort rude;
  const auto agent = open_agent(rude.endpoint());
  const Waker nobody;
  while (rude.served() < 2) {
    agent->wait(nobody, std::chrono::milliseconds(5));
    if (rude.served() < 3) CHECK(agent->trouble() == AgentTransport::Trouble::None);
  }
  CHECK(eventually([&] {
    agent->wait(nobody, std::chrono::milliseconds(5));
    return agent->trouble() == AgentTransport::Trouble::NoCommonGround;
  }));
}

TEST_CASE("localhost is this machine's loopback address of either family",
          "[core][platform][transport]") {
  const auto coordinator = open_coordinator("tcp://localhost:0");
  const std::string port = std::to_string(parse_endpoint(coordinator->agent_endpoint())->port);
  CHECK(coordinator->agent_endpoint() == "tcp://localhost:" + port);
  std::vector<std::string> hosts{"127.0.0.1"};
  if (exists("/proc/net/if_inet6")) hosts.emplace_back("[::1]");
  for (const std::string& host : hosts) {
    INFO(host);
    const auto agent = open_agent("tcp://" + host + ":" + port);
    introduce(*agent, *coordinator, host);
  }
}

}  // namespace transport_test
}  // namespace signet
