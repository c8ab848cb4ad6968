#include "core/platform/net/reach.hpp"

#include <atomic>
#include <chrono>
#include <set>
#include <thread>

#include <sched.h>
#include <sys/mount.h>

#include "core/platform/files/files.hpp"
#include "core/platform/net/enrolment_client.hpp"
#include "tests/core/platform/temporary_folder.hpp"
#include "tests/core/platform/transport_support.hpp"
#include "tests/core/platform/words.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace reach_test {

using namespace test;

/// A coordinator that answers handshakes on a thread of its own, as long as this lives.
class Answering {
 public:
  Answering(const KeyPair& server, std::set<std::string> members) : members_(std::move(members)) {
    auto opened = CoordinatorTransport::open(
        {"tcp://127.0.0.1:0", kMessageMax, 64,
         CoordinatorTransport::Encryption{
             server, [this](const std::string& key) { return members_.contains(key); }}});
    SIGNET_CHECK(opened, opened ? "" : opened.error().message);
    coordinator_ = *std::move(opened);
    thread_ = std::thread([this] {
      Received got;
      const Waker nobody;
      while (!stop_) {
        coordinator_->wait(nobody, std::chrono::milliseconds(5));
        messages_ += coordinator_->receive(got) ? 1 : 0;
      }
    });
  }
  ~Answering() {
    stop_ = true;
    thread_.join();
  }
  Answering(const Answering&) = delete;
  Answering& operator=(const Answering&) = delete;

  Endpoint at() const { return *parse_endpoint(coordinator_->agent_endpoint()); }
  int messages() const { return messages_; }

 private:
  std::set<std::string> members_;
  Coordinator coordinator_;
  std::atomic<bool> stop_ = false;
  std::atomic<int> messages_ = 0;
  std::thread thread_;
};

TEST_CASE("the coordinator's small segments let the kernel measure the round trip",
          "[core][platform][reach]") {
  const KeyPair server = make_key_pair(), member = make_key_pair();
  const Answering coordinator(server, {member.public_key});
  std::optional<RoundTrip> trip;
  REQUIRE(try_handshake(coordinator.at(), AgentTransport::Encryption{member, server.public_key},
                        kPatience, &trip));
  REQUIRE(trip);
#if defined(__x86_64__)  // qemu does not pass on what TCP knows.
  CHECK(trip->is_exact);
#endif
  CHECK(trip->time > Duration::zero());
}

TEST_CASE("a handshake shows whether a coordinator accepts the key", "[core][platform][reach]") {
  const KeyPair server = make_key_pair(), member = make_key_pair(), stranger = make_key_pair();
  const Answering coordinator(server, {member.public_key});
  const auto result_of = [&](const KeyPair& own, const std::string& server_key) {
    const auto answer =
        try_handshake(coordinator.at(), AgentTransport::Encryption{own, server_key}, kPatience);
    REQUIRE(answer);
    return *answer;
  };
  CHECK(result_of(member, server.public_key) == Handshake::Opened);
  CHECK(result_of(stranger, server.public_key) == Handshake::KeyDenied);
  CHECK(result_of(member, stranger.public_key) == Handshake::NoCommonGround);
  const auto plain = try_handshake(coordinator.at(), std::nullopt, kPatience);
  REQUIRE(plain);
  CHECK(*plain == Handshake::NoCommonGround);
  CHECK(coordinator.messages() == 0);
}

TEST_CASE("a handshake without keys opens a coordinator that has none", "[core][platform][reach]") {
  const auto coordinator = open_coordinator();
  const auto answer =
      try_handshake(*parse_endpoint(coordinator->agent_endpoint()), std::nullopt, kPatience);
  REQUIRE(answer);
  CHECK(*answer == Handshake::Opened);
}

TEST_CASE("a handshake without an answer ends after the given time", "[core][platform][reach]") {
  const auto answer = try_handshake({"127.0.0.1", 1}, std::nullopt, std::chrono::milliseconds(50));
  REQUIRE(answer);
  CHECK(*answer == Handshake::NoAnswer);
}

TEST_CASE("reaching a host gives its address as digits", "[core][platform][reach]") {
  const auto coordinator = open_coordinator();
  auto at = *parse_endpoint(coordinator->agent_endpoint());
  at.host = "localhost";
  const auto reached = reach(at, kPatience);
  REQUIRE(reached);
  CHECK(reached->host == "127.0.0.1");
}

/// This process's own /etc/hosts.
bool lay_hosts(const std::string& file) {
  return ::unshare(CLONE_NEWNS) == 0 &&
         ::mount("none", "/", nullptr, MS_REC | MS_PRIVATE, nullptr) == 0 &&
         ::mount(file.c_str(), "/etc/hosts", nullptr, MS_BIND, nullptr) == 0;
}

TEST_CASE("a coordinator is found at whichever address of its name it listens",
          "[core][platform][reach]") {
  const TemporaryFolder folder;
  const std::string hosts = folder / "hosts";
  REQUIRE(write_file_atomically(hosts, view_bytes("::1 both.test\n127.0.0.1 both.test\n")));
  if (!exists("/proc/net/if_inet6")) SKIP("this machine has no IPv6");
  if (!lay_hosts(hosts)) SKIP("only root can lay a file over another");
  const std::string listens[] = {"tcp://127.0.0.1:0", "tcp://[::1]:0"};
  for (const std::string& listen : listens) {
    const auto coordinator = open_coordinator(listen);
    auto at = *parse_endpoint(coordinator->agent_endpoint());
    const auto digits = at.host;
    at.host = "both.test";
    const auto reached = reach(at, kPatience);
    REQUIRE(reached);
    CHECK(reached->host == digits);
    const auto agent = open_agent(at.text());
    introduce(*agent, *coordinator, "found");
  }
}

TEST_CASE("unknown hosts and closed ports have different messages", "[core][platform][reach]") {
  const auto nobody = reach({"127.0.0.1", 1}, kPatience);
  REQUIRE_FALSE(nobody);
  CHECK(nobody.error().kind == ErrorKind::Unavailable);
  CHECK(words_missing(nobody.error().message, {"refused", "firewall"}) == "");
  // No name has a dot of its own before it (RFC 1035), so that nothing is asked for it.
  const auto unknown = reach({"a..local", 1}, kPatience);
  REQUIRE_FALSE(unknown);
  CHECK(unknown.error().kind == ErrorKind::Missing);
  CHECK(words_missing(unknown.error().message, {"a..local", "apt install libnss-mdns"}) == "");
}

TEST_CASE("a board that cannot join names the unknown host and the remedy",
          "[core][platform][reach]") {
  const auto answer =
      request_enrolment({"tcp://a..local:1", make_key_pair().public_key}, make_key_pair(),
                        text_bytes("please"), std::chrono::milliseconds(50));
  REQUIRE_FALSE(answer);
  CHECK(answer.error().kind == ErrorKind::Unavailable);
  CHECK(words_missing(answer.error().message,
                      {"no answer", "a..local is not known", "avahi-daemon", "IP address"}) == "");
}

}  // namespace reach_test
}  // namespace signet
