// Sockets with keys: who gets in, who is cut off, and what travels.
#include <set>
#include <thread>

#include "core/platform/net/enrolment_client.hpp"
#include "tests/core/platform/transport_support.hpp"
#include "tests/core/platform/words.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace encrypted_test {

using namespace test;
using Texts = std::vector<std::string>;
using Trouble = AgentTransport::Trouble;

/// A coordinator that lets in the keys that it is told.
struct Fleet {
  KeyPair server = make_key_pair();
  std::set<std::string> members;
  const KeyPair token = make_key_pair();  ///< may only enrol
  Coordinator coordinator;

  Fleet() {
    auto opened = CoordinatorTransport::open(
        {"tcp://127.0.0.1:0", kMessageMax, 64,
         CoordinatorTransport::Encryption{
             server, [this](const std::string& key) { return members.contains(key); },
             [this](const std::string& key) { return key == token.public_key; }}});
    SIGNET_CHECK(opened, opened ? "" : opened.error().message);
    coordinator = *std::move(opened);
  }

  Agent connect(const KeyPair& own) const { return connect(own, server.public_key); }
  Agent connect(const KeyPair& own, const std::string& server_key) const {
    auto opened = AgentTransport::open({coordinator->agent_endpoint(), kMessageMax, 64,
                                        AgentTransport::Encryption{own, server_key}});
    SIGNET_CHECK(opened, opened ? "" : opened.error().message);
    return *std::move(opened);
  }
  /// Lets both sides do what they have to for a moment.
  void turn(AgentTransport& agent) const {
    const Waker nobody;
    coordinator->wait(nobody, std::chrono::milliseconds(2));
    agent.wait(nobody, std::chrono::milliseconds(2));
  }
  /// Sends until the coordinator has it; false when patience ends.
  bool arrives(AgentTransport& agent, const std::string& text, Received& got) const {
    bool sent = false;
    return eventually([&] {
      sent = sent || agent.send({text_bytes(text)});
      turn(agent);
      return coordinator->receive(got) && texts(got) == Texts{text};
    });
  }
};

/// However often the agent tries, its message does not come through.
void check_stays_out(const Fleet& fleet, AgentTransport& agent) {
  Received got;
  for (int tries = 0; tries < 100; ++tries) {
    agent.send({text_bytes("let me in")});
    fleet.turn(agent);
    REQUIRE_FALSE(fleet.coordinator->receive(got));
  }
}

TEST_CASE("a message contains the key that its sender has proven to have",
          "[core][platform][encrypted]") {
  Fleet fleet;
  const KeyPair a = make_key_pair(), b = make_key_pair();
  fleet.members = {a.public_key, b.public_key};
  const auto agent_a = fleet.connect(a), agent_b = fleet.connect(b);
  Received got;
  REQUIRE(fleet.arrives(*agent_a, "from a", got));
  CHECK(got.key == a.public_key);
  REQUIRE(fleet.arrives(*agent_b, "from b", got));
  CHECK(got.key == b.public_key);
  REQUIRE(fleet.coordinator->send(got.peer, {text_bytes("for b")}));
  REQUIRE(take(*agent_b, got));
  CHECK(texts(got) == Texts{"for b"});
}

TEST_CASE("a key that is not a member's gets neither in nor anything out",
          "[core][platform][encrypted]") {
  Fleet fleet;
  const auto stranger = fleet.connect(make_key_pair());
  REQUIRE(eventually([&] {
    fleet.turn(*stranger);
    return stranger->trouble() == Trouble::Denied;
  }));
  check_stays_out(fleet, *stranger);
  CHECK(fleet.coordinator->open_peers().empty());
  CHECK(fleet.coordinator->traffic().sent == 0);
}

TEST_CASE("connections without encryption are refused if it is required",
          "[core][platform][encrypted]") {
  Fleet fleet;
  const auto plain = open_agent(fleet.coordinator->agent_endpoint());
  REQUIRE(eventually([&] {
    fleet.turn(*plain);
    return plain->trouble() == Trouble::NoCommonGround;
  }));
  check_stays_out(fleet, *plain);
  const RawClient raw(fleet.coordinator->agent_endpoint());
  raw.send(noise(5000, 3));
  check_stays_out(fleet, *plain);
}

TEST_CASE("agents do not connect to a coordinator with another key",
          "[core][platform][encrypted]") {
  Fleet fleet;
  const KeyPair own = make_key_pair();
  fleet.members = {own.public_key};
  const auto agent = fleet.connect(own, make_key_pair().public_key);
  REQUIRE(eventually([&] {
    fleet.turn(*agent);
    return agent->trouble() == Trouble::NoCommonGround;
  }));
  check_stays_out(fleet, *agent);
}

TEST_CASE("a key that is cut off loses its connection at once, and others keep theirs",
          "[core][platform][encrypted]") {
  Fleet fleet;
  const KeyPair bad = make_key_pair(), good = make_key_pair();
  fleet.members = {bad.public_key, good.public_key};
  const auto out = fleet.connect(bad), in = fleet.connect(good);
  Received got;
  Texts peers;
  for (auto* agent : {out.get(), in.get()}) {
    REQUIRE(fleet.arrives(*agent, "here", got));
    peers.push_back(got.peer);
  }
  // What it said before counts no more than what it says after.
  REQUIRE(out->send({text_bytes("on its way")}));
  fleet.members.erase(bad.public_key);
  fleet.coordinator->cut_off(bad.public_key);
  const Instant cut = steady_now();
  REQUIRE(eventually([&] {
    fleet.turn(*out);
    CHECK_FALSE(fleet.coordinator->receive(got));
    return out->trouble() == Trouble::Denied;
  }));
  CHECK(seconds(steady_now() - cut) < 5);
  check_stays_out(fleet, *out);
  REQUIRE(in->send({text_bytes("still here")}));
  REQUIRE(take(*fleet.coordinator, got));
  CHECK(texts(got) == Texts{"still here"});
  fleet.coordinator->publish({text_bytes("for members")}, peers);
  REQUIRE(skip_to(*in, "for members"));
  CHECK_FALSE(out->receive(got));
  CHECK(in->trouble() == Trouble::None);
}

TEST_CASE("a key is let in again when it is a member's again", "[core][platform][encrypted]") {
  Fleet fleet;
  const KeyPair own = make_key_pair();
  const auto agent = fleet.connect(own);
  REQUIRE(eventually([&] {
    fleet.turn(*agent);
    return agent->trouble() == Trouble::Denied;
  }));
  fleet.members = {own.public_key};
  Received got;
  // libzmq gives up after a denial; sending begins anew after a while.
  CHECK(fleet.arrives(*agent, "now", got));
}

TEST_CASE("traffic includes the bytes that encryption adds", "[core][platform][encrypted]") {
  Fleet fleet;
  const KeyPair own = make_key_pair();
  fleet.members = {own.public_key};
  const auto agent = fleet.connect(own);
  Received got;
  REQUIRE(fleet.arrives(*agent, "a", got));
  CHECK(agent->traffic().sent == 1 + 33 + 2);
  CHECK(fleet.coordinator->traffic().received == 1 + 33 + 2);
  REQUIRE(fleet.coordinator->send(got.peer, {noise(1000, 2)}));
  REQUIRE(take(*agent, got));
  CHECK(fleet.coordinator->traffic().sent == 1000 + 33 + 9);
  CHECK(agent->traffic().received == 1000 + 33 + 9);
}

TEST_CASE("the largest frame passes encrypted, a larger one does not",
          "[core][platform][encrypted]") {
  Fleet fleet;
  const KeyPair own = make_key_pair();
  fleet.members = {own.public_key};
  const auto agent = fleet.connect(own);
  Received got;
  REQUIRE(fleet.arrives(*agent, "a", got));
  const Bytes largest = noise(kMessageMax, 4);
  REQUIRE(agent->send({largest}));
  REQUIRE(take(*fleet.coordinator, got));
  CHECK(to_bytes(got.frames.front()->bytes()) == largest);
  agent->send({noise(kMessageMax + 1, 4)});
  // The connection is closed, and the agent comes back by itself.
  REQUIRE(eventually([&] {
    agent->send({text_bytes("again")});
    fleet.turn(*agent);
    return fleet.coordinator->receive(got);
  }));
  CHECK(texts(got) == Texts{"again"});
}

TEST_CASE("a board requests enrolment with its token's key and gets an answer",
          "[core][platform][encrypted]") {
  Fleet fleet;
  const KeyPair& own = fleet.token;
  const std::string enrolment_address = fleet.coordinator->agent_endpoint();
  Result<Bytes> answer = Error{};
  std::thread board([&] {
    answer = request_enrolment({enrolment_address, fleet.server.public_key}, own,
                               text_bytes("please"), kPatience);
  });
  Received got;
  const Waker nobody;
  const bool asked = eventually([&] {
    fleet.coordinator->wait(nobody, std::chrono::milliseconds(5));
    CHECK_FALSE(fleet.coordinator->receive(got));
    return fleet.coordinator->receive_enrolment(got);
  });
  const bool answered = asked && fleet.coordinator->answer_enrolment(got, text_bytes("welcome"));
  board.join();
  REQUIRE(answered);
  CHECK(texts(got) == Texts{"please"});
  CHECK(got.key == own.public_key);
  REQUIRE(answer);
  CHECK(to_text(*answer) == "welcome");
  // A place is all that is to be had there.
  CHECK_FALSE(fleet.coordinator->receive(got));
}

TEST_CASE("a board repeats its request after connections failed while the coordinator started",
          "[core][platform][encrypted]") {
  const KeyPair own = make_key_pair(), server = make_key_pair();
  Result<Bytes> answer = Error{};
  std::string enrolment_address;
  std::thread board;
  {
    const RudePort rude;
    enrolment_address = rude.endpoint();
    board = std::thread([&] {
      answer = request_enrolment({enrolment_address, server.public_key}, own, text_bytes("please"),
                                 kPatience);
    });
    eventually([&] { return rude.served() >= 2; });
  }
  const auto coordinator = CoordinatorTransport::open(
      {enrolment_address, kMessageMax, 64,
       CoordinatorTransport::Encryption{server, [](const std::string&) { return false; },
                                        [](const std::string&) { return true; }}});
  Received got;
  const Waker nobody;
  const bool asked =
      coordinator && eventually([&] {
        (*coordinator)->wait(nobody, std::chrono::milliseconds(5));
        return !(*coordinator)->receive(got) && (*coordinator)->receive_enrolment(got);
      });
  if (asked) (*coordinator)->answer_enrolment(got, text_bytes("welcome"));
  board.join();
  REQUIRE(coordinator);
  REQUIRE(asked);
  REQUIRE(answer);
  CHECK(to_text(*answer) == "welcome");
}

TEST_CASE("a board without an answer, or with one from another server, gets an error",
          "[core][platform][encrypted]") {
  Fleet fleet;
  const KeyPair& own = fleet.token;
  const std::string enrolment_address = fleet.coordinator->agent_endpoint();
  const auto other = request_enrolment({enrolment_address, make_key_pair().public_key}, own,
                                       text_bytes("please"), kPatience);
  REQUIRE_FALSE(other);
  CHECK(other.error().kind == ErrorKind::Denied);
  CHECK(words_missing(other.error().message, {enrolment_address, "key does not match the token"}) ==
        "");
  const auto silent = request_enrolment({enrolment_address, fleet.server.public_key}, own,
                                        text_bytes("please"), std::chrono::milliseconds(200));
  REQUIRE_FALSE(silent);
  CHECK(silent.error().kind == ErrorKind::Unavailable);
  CHECK(words_missing(silent.error().message, {enrolment_address, "no answer"}) == "");
}

TEST_CASE("a coordinator's addresses are tried in turn", "[core][platform][transport]") {
  const auto coordinator = open_coordinator();
  std::string unused;
  {
    unused = open_coordinator()->agent_endpoint();
  }
  const auto agent = open_agent(unused + ", " + coordinator->agent_endpoint());
  Received got;
  bool sent = false;
  REQUIRE(eventually([&] {
    const Waker nobody;
    sent = sent || agent->send({text_bytes("found")});
    agent->wait(nobody, std::chrono::milliseconds(20));
    coordinator->wait(nobody, std::chrono::milliseconds(2));
    return coordinator->receive(got);
  }));
  CHECK(texts(got) == Texts{"found"});
  const auto wrong = AgentTransport::open({"tcp://127.0.0.1:1,nonsense", kMessageMax});
  REQUIRE_FALSE(wrong);
  CHECK(words_missing(wrong.error().message, {"nonsense"}) == "");
}

}  // namespace encrypted_test
}  // namespace signet
