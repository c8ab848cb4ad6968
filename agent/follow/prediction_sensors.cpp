#include "agent/follow/prediction_sensors.hpp"

#include <utility>

#include <nlohmann/json.hpp>

#include "core/base/name.hpp"
#include "core/base/version.hpp"

namespace signet {
namespace {

/// Names stay readable, and other texts cannot add levels or wildcards.
std::string topic_level(const std::string& text) {
  return is_name(text) ? text : topic_part(text);
}

}  // namespace

PredictionSensors::PredictionSensors(std::string board, std::string job)
    : board_(std::move(board)),
      job_(std::move(job)),
      prefix_("signet/" + topic_level(board_) + "/" + topic_level(job_)) {}

void PredictionSensors::set_model(const ModelCard& card, const PredictionFormat& format) {
  std::vector<Sensor> sensors;
  switch (card.model.loss) {
    case LossKind::SoftmaxCrossEntropy:
      sensors = {{"class", Kind::Text}, {"probability", Kind::Number}};
      for (std::size_t i = 0; format.all_probabilities && i < card.model.outputs; ++i)
        sensors.push_back({"p_" + name_or_number(card.class_names, i), Kind::Number});
      break;
    case LossKind::MeanAbsoluteError:
    case LossKind::MeanSquaredError:
      for (std::size_t i = 0; i < card.model.outputs; ++i)
        sensors.push_back({name_or_number(card.data.target_columns, i), Kind::Number});
      break;
    case LossKind::Reconstruction:
      sensors = {{"score", Kind::Number}, {"most_different", Kind::Text}};
      if (format.threshold) sensors.push_back({"anomaly", Kind::Problem});
      break;
  }
  changed_ = changed_ || sensors != sensors_;
  sensors_ = std::move(sensors);
  if (card.data.series.group_column.empty()) groups_.insert("");
}

std::string PredictionSensors::topic_of(const std::string& group) const {
  return group.empty() ? topic() : topic() + "/" + topic_level(group);
}

MqttMessage PredictionSensors::prediction(const std::string& group, std::string json) {
  constexpr std::size_t name_bytes_max = 200;
  const std::string name = group.substr(0, name_bytes_max);
  if (groups_.size() < kGroupsMax && groups_.insert(name).second) changed_ = true;
  return {topic_of(name), std::move(json), groups_.contains(name)};
}

// See home-assistant.io/integrations/mqtt, MQTT discovery.
MqttMessage PredictionSensors::configuration(const Sensor& sensor, const std::string& group) const {
  using Json = nlohmann::ordered_json;
  const std::string device = "signet_predict_" + topic_part(board_) + "_-" + topic_part(job_);
  const std::string object =
      (group.empty() ? "" : topic_part(group) + "_-") + topic_part(sensor.key);
  Json config = {{"name", group.empty() ? sensor.key : group + " " + sensor.key},
                 {"unique_id", device + "_-" + object},
                 {"state_topic", topic_of(group)},
                 {"value_template", "{{ value_json[" + json_text(sensor.key) + "] }}"},
                 {"json_attributes_topic", topic_of(group)},
                 {"availability_topic", availability_topic()},
                 {"device",
                  {{"identifiers", Json::array({device})},
                   {"name", "Signet " + job_ + " on " + board_},
                   {"manufacturer", "Signet"},
                   {"model", "predictions"},
                   {"sw_version", kVersion}}},
                 {"origin", {{"name", "Signet"}, {"sw_version", kVersion}}}};
  if (sensor.kind == Kind::Number) config["state_class"] = "measurement";
  if (sensor.kind == Kind::Problem)
    config.update({{"device_class", "problem"}, {"payload_on", "1"}, {"payload_off", "0"}});
  const std::string component = sensor.kind == Kind::Problem ? "binary_sensor" : "sensor";
  return {"homeassistant/" + component + "/" + device + "/" + object + "/config",
          config.dump(-1, ' ', false, Json::error_handler_t::replace)};
}

std::vector<MqttMessage> PredictionSensors::configurations(bool all) {
  std::vector<MqttMessage> messages;
  if (!std::exchange(changed_, false) && !all) return messages;
  std::set<std::string> before = std::exchange(announced_, {});
  for (const std::string& group : groups_)
    for (const Sensor& sensor : sensors_) {
      MqttMessage message = configuration(sensor, group);
      announced_.insert(message.topic);
      if (before.erase(message.topic) == 0 || all) messages.push_back(std::move(message));
    }
  for (const std::string& topic : before) messages.push_back({topic, ""});  // removes the sensor
  return messages;
}

}  // namespace signet
