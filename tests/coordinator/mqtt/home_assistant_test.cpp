#include "coordinator/mqtt/home_assistant.hpp"

#include <algorithm>
#include <set>

#include <nlohmann/json.hpp>

#include "tests/coordinator/page/page_scene.hpp"

namespace signet {
namespace home_assistant_test {

using nlohmann::json;
using std::chrono::seconds;

constexpr std::int64_t kClock = 1'766'073'599;  // 2025-12-18, 15:59:59 UTC

HomeAssistant assistant() {
  return HomeAssistant({.id = "5ca1ab1e"});
}

const MqttMessage* find_topic(const std::vector<MqttMessage>& messages, const std::string& topic) {
  const auto found = std::ranges::find(messages, topic, &MqttMessage::topic);
  return found == messages.end() ? nullptr : &*found;
}

json payload_of(const std::vector<MqttMessage>& messages, const std::string& topic) {
  INFO(topic);
  const MqttMessage* message = find_topic(messages, topic);
  REQUIRE(message != nullptr);
  return json::parse(message->payload);
}

TEST_CASE("each entity is configured once, and its value is in the state of its device",
          "[coordinator][mqtt]") {
  test::PageScene scene;
  HomeAssistant home = assistant();
  const auto new_messages = home.new_messages(scene.fixture.now, kClock, *scene.snapshot());
  std::set<std::string> ids, devices;
  for (const MqttMessage& message : new_messages) {
    if (!message.topic.starts_with("homeassistant/")) continue;
    INFO(message.topic << " " << message.payload);
    CHECK(message.topic.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_-/") ==
          std::string::npos);
    const json config = json::parse(message.payload);
    CHECK(ids.insert(config.at("unique_id")).second);
    devices.insert(config.at("device").at("identifiers").at(0).get<std::string>());
    CHECK(config.at("availability_topic") == "signet/5ca1ab1e/availability");
    const json state = payload_of(new_messages, config.at("state_topic"));
    std::string key = config.at("value_template");
    REQUIRE(key.starts_with("{{ value_json."));
    key = key.substr(14, key.find(' ', 14) - 14);
    CHECK(state.contains(key));
  }
  CHECK(ids.size() == 6 + 3 * 5);
  CHECK(devices == std::set<std::string>{"signet_5ca1ab1e", "signet_5ca1ab1e_ada",
                                         "signet_5ca1ab1e_bob", "signet_5ca1ab1e_cid"});
  const json run = payload_of(new_messages, "signet/5ca1ab1e/run");
  CHECK(run.at("test_accuracy") == 75);
  CHECK(run.at("round") == 3);
  CHECK(run.at("last_vote") == "2025-12-18T15:59:00+00:00");
  const json board = payload_of(new_messages, "signet/5ca1ab1e/board/ada");
  CHECK(board.at("state") == "voting");
  CHECK(board.at("connected") == "ON");
  CHECK(board.at("last_vote") == "2025-12-18T15:59:00+00:00");
}

TEST_CASE("each job has a problem sensor until it is retired", "[coordinator][mqtt]") {
  test::PageScene scene;
  HomeAssistant home = assistant();
  auto snapshot = *scene.snapshot();
  const auto after = [&](int time) {
    return home.new_messages(scene.fixture.now + seconds(time), kClock, snapshot);
  };
  const std::string state = "signet/5ca1ab1e/job/room";
  JobHealth& job = snapshot.status.jobs.emplace_back();
  job.name = "room";
  job.healthy = true;
  const auto first = after(0);
  const auto config = std::ranges::find_if(
      first, [&](const MqttMessage& one) { return one.payload.find(state) != std::string::npos; });
  REQUIRE(config != first.end());
  CHECK(config->topic.starts_with("homeassistant/binary_sensor/"));
  CHECK(json::parse(config->payload).at("device_class") == "problem");
  CHECK(payload_of(first, state).at("problem") == "OFF");
  job.healthy = false;
  job.problems = {{Problem::UnansweredAlarms, "unanswered alarms: '\"clog' on 'ada'", {"ada"}},
                  {Problem::AlarmsUnknown, "alarms are not reported by 'bob'", {"bob"}, false}};
  const auto alarmed = payload_of(after(20), state);
  CHECK(alarmed.at("problem") == "ON");
  CHECK(alarmed.at("causes") == json::array({job.problems[0].text}));

  snapshot.status.jobs.clear();
  snapshot.status.retired_jobs = {"room"};
  const auto last = after(40);
  CHECK(std::ranges::any_of(last, [&](const MqttMessage& one) {
    return one.topic == config->topic && one.payload.empty();
  }));
}

TEST_CASE("only changes are sent, and states are repeated before they expire",
          "[coordinator][mqtt]") {
  test::PageScene scene;
  HomeAssistant home = assistant();
  const auto snapshot = scene.snapshot();
  Instant now = scene.fixture.now;
  REQUIRE_FALSE(home.new_messages(now, kClock, *snapshot).empty());
  CHECK(home.new_messages(now + seconds(30), kClock + 30, *snapshot).empty());
  // The states of the run and of the board have changed. A device sends one state in ten seconds.
  scene.fixture.vote("ada");
  const auto changed = scene.snapshot();
  now += seconds(31);
  CHECK(home.new_messages(now, kClock + 31, *changed).size() == 2);
  CHECK(home.new_messages(now + seconds(1), kClock + 120, *changed).empty());
  CHECK(home.new_messages(now + seconds(11), kClock + 120, *changed).empty());
  const auto again = home.new_messages(now + seconds(60), kClock + 91, *changed);
  CHECK(again.size() == 4);
  CHECK(std::ranges::none_of(
      again, [](const MqttMessage& m) { return m.topic.starts_with("homeassistant/"); }));
  home.forget_sent();
  CHECK(home.new_messages(now + seconds(61), kClock + 92, *changed).size() == 4 + 6 + 3 * 5);
}

TEST_CASE("the boards of a large fleet are distributed over several calls", "[coordinator][mqtt]") {
  test::PageScene scene(test::many_boards(), 1);
  HomeAssistant home = assistant();
  const auto snapshot = scene.snapshot();
  std::set<std::string> boards;
  int turns = 0;
  for (; boards.size() < 1000 && turns < 100; ++turns) {
    const auto new_messages =
        home.new_messages(scene.fixture.now + turns * seconds(5), kClock, *snapshot);
    REQUIRE(new_messages.size() < HomeAssistant::kMessagesPerTurn + 10);
    for (const MqttMessage& message : new_messages)
      if (message.topic.starts_with("signet/5ca1ab1e/board/")) boards.insert(message.topic);
  }
  CHECK(boards.size() == 1000);
  CHECK(turns < 60);
}

TEST_CASE("a revoked board is removed, and texts are not interpreted", "[coordinator][mqtt]") {
  test::PageScene scene;
  PageSnapshot snapshot = *scene.snapshot();
  snapshot.status.job = "{{ states('lock.door') }} \"\xff\n";
  snapshot.agents[0].key = KeyState::Revoked;
  snapshot.agents[1].remark = "abstained: </script>{{ 1 }}\x80";
  HomeAssistant home = assistant();
  const auto new_messages = home.new_messages(scene.fixture.now, kClock, snapshot);
  const auto* gone =
      find_topic(new_messages, "homeassistant/sensor/signet_5ca1ab1e_ada/state/config");
  REQUIRE(gone != nullptr);
  CHECK(gone->payload.empty());
  CHECK(payload_of(new_messages, "signet/5ca1ab1e/board/bob").at("remark") ==
        "abstained: </script>{{ 1 }}\xEF\xBF\xBD");
  // Texts of jobs and boards are not templates.
  const json config = payload_of(new_messages, "homeassistant/sensor/signet_5ca1ab1e/state/config");
  CHECK(config.at("value_template") == "{{ value_json.state }}");
}

TEST_CASE("the old name of a renamed board is removed, also after a lost connection",
          "[coordinator][mqtt]") {
  test::PageScene scene;
  PageSnapshot snapshot = *scene.snapshot();
  HomeAssistant home = assistant();
  home.new_messages(scene.fixture.now, kClock, snapshot);
  snapshot.agents[0].name = "amy";
  home.forget_sent();
  const auto messages = home.new_messages(scene.fixture.now, kClock, snapshot);
  CHECK(std::ranges::count_if(messages, [](const MqttMessage& m) {
          return m.topic.find("_ada/") != std::string::npos && m.payload.empty() && m.retained;
        }) == 5);
  CHECK(payload_of(messages, "signet/5ca1ab1e/board/amy").at("state") == "voting");
  CHECK(home.new_messages(scene.fixture.now, kClock, snapshot).empty());
}

TEST_CASE("the entity of an earlier job is removed", "[coordinator][mqtt]") {
  test::PageScene scene;
  HomeAssistant home = assistant();
  home.new_messages(scene.fixture.now, kClock, *scene.snapshot());
  const std::string device = "homeassistant/sensor/signet_5ca1ab1e/";
  CHECK(home.configurations_filter() == device + "+/config");
  for (const char* key : {"round", "test_accuracy", "test_loss"})
    home.note_retained(device + key + "/config");
  CHECK(home.new_messages(scene.fixture.now, kClock, *scene.snapshot()) ==
        std::vector<MqttMessage>{{device + "test_loss/config", ""}});
}

TEST_CASE("a coordinator for jobs of any kind keeps the entities of both results",
          "[coordinator][mqtt]") {
  test::PageScene scene;
  HomeAssistant home({.id = "5ca1ab1e", .has_accuracy = true, .has_loss = true});
  const std::string device = "homeassistant/sensor/signet_5ca1ab1e/";
  home.note_retained(device + "test_loss/config");
  const auto messages = home.new_messages(scene.fixture.now, kClock, *scene.snapshot());
  CHECK(payload_of(messages, device + "test_accuracy/config").at("name") == "Test accuracy");
  CHECK(payload_of(messages, device + "test_loss/config").at("name") == "Test loss");
}

TEST_CASE("only states that expire are not retained", "[coordinator][mqtt]") {
  test::PageScene scene;
  for (const MqttMessage& m :
       assistant().new_messages(scene.fixture.now, kClock, *scene.snapshot()))
    CHECK(m.retained != m.topic.starts_with("signet/5ca1ab1e/board/"));
}

TEST_CASE("the names of boards are encoded to different topics", "[coordinator][mqtt]") {
  CHECK(topic_part("attic-2") == "attic-2");
  CHECK(topic_part("a/#") == "a_x2f_x23");
  std::set<std::string> parts;
  for (const char* name : {"a.b", "a_b", "a_db", "a__b", "a_.b", "a._b", "ab", "a b", "a_x20b"})
    CHECK(parts.insert(topic_part(name)).second);
}

}  // namespace home_assistant_test
}  // namespace signet
