// The messages for Home Assistant, with a real broker.
#include "tests/system/asking.hpp"
#include "tests/system/broker.hpp"

namespace signet {
namespace system_mqtt_test {

using namespace test;
using nlohmann::json;

/// The payload of the topic with this ending; null if there is none yet.
json state_at(const Subscriber& subscriber, const std::string& ending) {
  return json::parse(subscriber.at(ending), nullptr, false);
}

TEST_CASE(
    "a run and its boards are reported to Home Assistant, also after the broker has restarted",
    "[system]") {
  if (!exists(kBrokerProgram)) SKIP("there is no MQTT broker: install Debian's package mosquitto");
  auto knobs = endless_job();
  knobs.agents = 2;
  Scene scene(knobs);
  const Broker broker(scene, "signet", "p@ss:word");
  write_text(scene / "coordinator.toml", "mqtt = \"mqtt://signet:p%40ss%3Aword@127.0.0.1:" +
                                             std::to_string(broker.port()) + "\"\n");
  const Words with_config{"--progress", "line", "--config", scene / "coordinator.toml"};

  // The run does not wait for a missing broker.
  auto coordinator = scene.start_coordinator(with_config);
  auto agents = scene.start_agents();
  auto rounds = await_rounds(scene, coordinator, 0, 20);
  require_soon(scene, [&] { return coordinator.says("no connection to an MQTT broker"); });

  for (int life = 0; life < 2; ++life) {
    auto running = broker.start();
    const Subscriber subscriber(broker);
    require_soon(scene, [&] {
      const json run = state_at(subscriber, "/run"), board = state_at(subscriber, "/board/agent-1");
      return run.is_object() && run.at("state") == "collecting" && run.at("round") > 0 &&
             run.at("test_accuracy").is_number() && board.is_object() &&
             board.at("state") == "voting" && board.at("last_vote").is_string();
    });
    CHECK(subscriber.at("/availability") == "online");
    CHECK(state_at(subscriber, "_agent-0/last_vote/config").at("device_class") == "timestamp");
    running.kill();
    rounds = await_rounds(scene, coordinator, rounds, 20);
  }

  auto running = broker.start();
  const Subscriber subscriber(broker);
  require_soon(scene, [&] { return subscriber.at("/availability") == "online"; });
  coordinator.kill();
  require_soon(scene, [&] { return subscriber.at("/availability") == "offline"; });

  // The result of a run remains visible.
  const std::string end = std::to_string(rounds + 2000);
  coordinator = scene.start_coordinator(with_options(with_config, {"--rounds", end}));
  require_finish(scene, coordinator, agents);
  require_soon(scene, [&] {
    const json run = state_at(subscriber, "/run");
    return run.is_object() && run.at("state") == "ended";
  });
  CHECK(subscriber.at("/availability") == "online");
  CHECK(scene.story().find("p@ss") == std::string::npos);
  CHECK(scene.story().find("p%40ss") == std::string::npos);
}

TEST_CASE("if the broker refuses the password, the log has its address without the password",
          "[system]") {
  if (!exists(kBrokerProgram)) SKIP("there is no MQTT broker: install Debian's package mosquitto");
  Scene scene(endless_job());
  const Broker broker(scene, "signet", "right");
  auto running = broker.start();
  write_text(scene / "coordinator.toml",
             "mqtt = \"mqtt://signet:wrong@127.0.0.1:" + std::to_string(broker.port()) + "\"\n");
  auto coordinator = scene.start_coordinator({"--config", scene / "coordinator.toml"});
  require_soon(scene, [&] { return coordinator.says("not authorised"); });
  CHECK(coordinator.says("mqtt://127.0.0.1:" + std::to_string(broker.port())));
  CHECK_FALSE(coordinator.says("wrong"));
  coordinator.signal(SIGTERM);
  require_exit(scene, coordinator, 0);
}

/// Writes a certificate for 127.0.0.1 to broker.pem. Returns the lines of a broker that uses it.
std::string make_certificate(Scene& scene) {
  const std::string certificate = scene / "broker.pem", key = scene / "broker.key";
  auto made = scene.start(
      {"/usr/bin/openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-days", "2", "-subj",
       "/CN=broker", "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", key, "-out", certificate},
      "openssl");
  require_exit(scene, made, 0);
  return "certfile " + certificate + "\nkeyfile " + key + "\n";
}

/// A coordinator that reports to `host` by mqtts://, and trusts the certificates in a file.
Process start_with_tls(Scene& scene, const std::string& host, unsigned port,
                       const std::string& trusted = "/dev/null") {
  write_text(scene / "coordinator.toml",
             "mqtt = \"mqtts://signet:secret@" + host + ":" + std::to_string(port) + "\"\n");
  ::setenv("SSL_CERT_FILE", trusted.c_str(), 1);
  auto coordinator = scene.start_coordinator({"--config", scene / "coordinator.toml"});
  ::unsetenv("SSL_CERT_FILE");
  return coordinator;
}

TEST_CASE("mqtts:// only trusts a certificate that the system trusts, for the host that it names",
          "[system]") {
  if (!exists(kBrokerProgram)) SKIP("there is no MQTT broker: install Debian's package mosquitto");
  Scene scene(endless_job());
  const Broker broker(scene, "signet", "secret", make_certificate(scene));
  auto running = broker.start();
  require_soon(scene, [&] { return running.says("running"); });
  const auto refused = [&](const std::string& host, const std::string& trusted, const char* why) {
    auto coordinator = start_with_tls(scene, host, broker.port(), trusted);
    require_soon(scene, [&] { return coordinator.says("no connection to an MQTT broker"); });
    INFO(coordinator.err());
    CHECK(coordinator.says(why));
    coordinator.signal(SIGTERM);
    require_exit(scene, coordinator, 0);
  };
  refused("127.0.0.1", "/dev/null", "does not trust the broker's certificate");
  refused("localhost", scene / "broker.pem", "certificate is not for the host 'localhost'");
}

TEST_CASE("mqtts:// connects when the broker starts, and again after each restart", "[system]") {
  if (!exists(kBrokerProgram)) SKIP("there is no MQTT broker: install Debian's package mosquitto");
  Scene scene(endless_job());
  const Broker broker(scene, "signet", "secret", make_certificate(scene));
  auto coordinator = start_with_tls(scene, "127.0.0.1", broker.port(), scene / "broker.pem");
  require_soon(scene, [&] { return coordinator.says("no connection to an MQTT broker"); });
  CHECK(coordinator.says("Connection refused"));
  for (int life = 0; life < 3; ++life) {
    auto running = broker.start();
    require_soon(scene, [&] { return running.says("New client connected"); });
  }
  CHECK(coordinator.says("reporting this run to Home Assistant through mqtts://127.0.0.1:"));
  coordinator.signal(SIGTERM);
  require_exit(scene, coordinator, 0);
}

/// Processor time of a process in seconds.
double busy_seconds(const Process& process) {
  clockid_t clock = 0;
  timespec used = {};
  REQUIRE(::clock_getcpuclockid(process.pid(), &clock) == 0);
  REQUIRE(::clock_gettime(clock, &used) == 0);
  return static_cast<double>(used.tv_sec) + static_cast<double>(used.tv_nsec) / 1e9;
}

TEST_CASE("mqtts:// sleeps while the broker's port is closed, or was closed in the handshake",
          "[system]") {
  for (const bool listens : {true, false}) {
    Scene scene(endless_job());
    const unsigned port = free_ports();
    std::optional<PortHolder> holder;
    if (listens) holder.emplace(port);
    auto coordinator = start_with_tls(scene, "127.0.0.1", port);
    require_soon(scene, [&] { return coordinator.says("agents may join"); });
    nap(500);
    holder.reset();  // resets the connection that waits
    const double before = busy_seconds(coordinator);
    nap(2000);
    INFO(scene.story());
    CHECK(busy_seconds(coordinator) - before < 0.3);
  }
}

}  // namespace system_mqtt_test
}  // namespace signet
