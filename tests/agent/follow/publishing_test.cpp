#include <algorithm>
#include <map>

#include <nlohmann/json.hpp>

#include "agent/follow/backlog.hpp"
#include "agent/follow/model_watch.hpp"
#include "agent/follow/prediction_sensors.hpp"
#include "core/data/dataset.hpp"
#include "tests/core/predict/some_models.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace publishing_test {

using nlohmann::json;

PredictionFormat full_format() {
  PredictionFormat format;
  format.json = format.all_probabilities = true;
  format.threshold = 1;
  return format;
}

TEST_CASE("each value of a prediction is a sensor", "[agent][follow]") {
  for (const auto make : {test::threshold_model, test::regression_model, test::detector_model}) {
    Predictor predictor(make());
    const Dataset data({2}, std::vector<float>{1, 2}, {}, {});
    json values = json::parse(
        prediction_lines(predictor.card(), full_format(), predictor.predict(data, 0, 1)));
    PredictionSensors sensors("attic", "my_job");
    sensors.set_model(predictor.card(), full_format());
    for (const MqttMessage& message : sensors.configurations(false)) {
      const json config = json::parse(message.payload);
      const std::string key = config.at("name");
      CHECK(values.erase(key) == 1);
      CHECK(config.at("value_template") == "{{ value_json[\"" + key + "\"] }}");
      CHECK(config.at("state_topic") == "signet/attic/my_job/prediction");
      CHECK(message.topic.starts_with("homeassistant/binary_sensor/") == (key == "anomaly"));
    }
    CHECK(values.empty());
    CHECK(sensors.configurations(false).empty());
    CHECK_FALSE(sensors.configurations(true).empty());
  }
}

TEST_CASE("an alarm is a binary sensor from its start to its end", "[agent][follow]") {
  ModelCard card = test::detector_model().card;
  card.data.series.derive = Derive::Running;
  PredictionSensors sensors("attic", "pump");
  sensors.set_model(card, full_format());
  std::map<std::string, std::string> templates;
  for (const MqttMessage& message : sensors.configurations(false)) {
    const json config = json::parse(message.payload);
    const std::string key = config.at("name");
    templates[key] = config.at("value_template").get<std::string>();
    CHECK(config.contains("payload_on") == (key == "anomaly" || key == "alarm"));
  }
  CHECK(templates.size() == 6);
  CHECK(templates["threshold"] == R"({{ value_json["threshold"] }})");
  CHECK(templates["alarm"] == R"({{ 1 if value_json["alarm"] in ["start", "on"] else 0 }})");
  CHECK(templates["causes"] == R"({{ (value_json["causes"] | join(" + "))[:255] }})");
}

TEST_CASE("a new model changes only its own sensors, and names stay text", "[agent][follow]") {
  ModelCard card = test::threshold_model().card;
  PredictionSensors sensors("attic", "room");
  sensors.set_model(card, full_format());
  sensors.configurations(false);
  card.class_names[1] = "\"]}}#";
  sensors.set_model(card, full_format());
  const auto messages = sensors.configurations(false);
  REQUIRE(messages.size() == 2);
  CHECK(messages[0].topic.find_first_of("#}\"") == std::string::npos);
  CHECK(json::parse(messages[0].payload).at("value_template") == R"({{ value_json["p_\"]}}#"] }})");
  CHECK(messages[1] ==
        MqttMessage{"homeassistant/sensor/signet_predict_attic_-room/p__high/config", ""});
}

/// The messages by which `next` removes sensors of `earlier`, which another process has announced.
std::vector<std::string> removed(PredictionSensors& earlier, PredictionSensors& next) {
  next.configurations(true);
  for (const MqttMessage& message : earlier.configurations(true)) next.note_retained(message.topic);
  std::vector<std::string> objects;
  for (const MqttMessage& message : next.configurations(false)) {
    CHECK(message == MqttMessage{message.topic, ""});
    objects.push_back(message.topic.substr(message.topic.find("room/") + 5));
  }
  CHECK(next.configurations(false).empty());
  return objects;
}

TEST_CASE("the sensors of an earlier process are removed unless the model has them",
          "[agent][follow]") {
  using Objects = std::vector<std::string>;
  const auto sensors = [](const std::string& target, const std::string& group) {
    ModelCard card = test::regression_model().card;
    card.model.outputs = 1;
    card.data.target_columns = {target};
    card.data.series.group_column = group.empty() ? "" : "place";
    PredictionSensors made("attic", "room");
    made.set_model(card, {});
    made.prediction(group, "{}");
    return made;
  };
  const auto check = [](PredictionSensors earlier, PredictionSensors next, const Objects& gone) {
    CHECK(removed(earlier, next) == gone);
  };
  check(sensors("y", ""), sensors("y", ""), {});
  check(sensors("y", ""), sensors("z", ""), {"y/config"});
  check(sensors("y", "hall"), sensors("y", "cellar"), {});
  check(sensors("y", "a_-b_"), sensors("y", "cellar"), {});
  check(sensors("y", "hall"), sensors("z", "hall"), {"hall_-y/config"});
  check(sensors("y", "hall"), sensors("y", ""), {"hall_-y/config"});
  check(sensors("y", ""), sensors("y", "hall"), {"y/config"});
  check(sensors("a_-y", ""), sensors("y", "hall"), {"a__-y/config"});
}

TEST_CASE("each group has its own topic and sensors, up to a limit", "[agent][follow]") {
  ModelCard card = test::regression_model().card;
  card.data.series.group_column = "room";
  PredictionSensors sensors("attic", "heat");
  sensors.set_model(card, {});
  CHECK(sensors.configurations(true).empty());
  CHECK(sensors.prediction("a/b", "{}") ==
        MqttMessage{"signet/attic/heat/prediction/a_x2fb", "{}"});
  for (int i = 0; i < 1000; ++i) sensors.prediction(std::to_string(i), "{}");
  CHECK(sensors.configurations(false).size() == PredictionSensors::kGroupsMax);
  CHECK_FALSE(sensors.prediction("late", "{}").retained);
}

TEST_CASE("a backlog keeps the newest messages, and counts the others", "[agent][follow]") {
  Backlog backlog;
  constexpr std::size_t count = 100'000;
  for (std::size_t i = 1; i <= count; ++i) backlog.add({std::string(100, 't'), std::to_string(i)});
  std::vector<MqttMessage> kept;
  const std::uint64_t dropped = backlog.take(kept);
  REQUIRE(kept.size() > 5000);
  CHECK(kept.size() < Backlog::kBytesMax / 100);
  CHECK(dropped == count - kept.size());
  CHECK(kept.front().payload == std::to_string(dropped + 1));
  CHECK(kept.back().payload == std::to_string(count));
  CHECK(backlog.take(kept) == 0);
}

TEST_CASE("a model with other columns or outputs cannot replace the one in use",
          "[agent][follow]") {
  const ModelCard used = test::threshold_model().card;
  ModelCard next = used;
  next.class_names.emplace_back("higher");
  next.data.classes = 3;
  CHECK(objection_to_model(next, used).empty());
  CHECK(reads_alike(next, used));
  next.feature_names = {"b", "a"};
  CHECK(objection_to_model(next, used).empty());
  CHECK_FALSE(reads_alike(next, used));
  next.feature_names = {"a", "c"};
  CHECK(objection_to_model(next, used) == "it has other columns: 'a', 'c' instead of 'a', 'b'");
  CHECK(objection_to_model(test::detector_model().card, used) ==
        "it predicts anomalies instead of the class 'class'");
}

}  // namespace publishing_test
}  // namespace signet
