#include "agent/follow/prediction_sensors.hpp"

#include <algorithm>
#include <utility>

#include "core/base/json.hpp"
#include "core/base/name.hpp"
#include "core/base/version.hpp"
#include "core/input/known_table.hpp"

namespace signet {
namespace {

constexpr std::size_t kGroupBytesMax = 200;

/// Names stay readable, and other texts cannot add levels or wildcards.
std::string topic_level(const std::string& text) {
  return is_name(text) ? text : topic_part(text);
}

/// "GROUP_-" of the topic "…/GROUP_-KEY/config", or "". topic_part() never writes "_-" as an
/// escape.
std::string group_in_topic(const std::string& topic) {
  const std::string path = topic.substr(0, topic.rfind('/'));
  const std::string object = path.substr(path.rfind('/') + 1);
  for (auto at = object.find('_'); at != std::string::npos; at = object.find('_', at + 2))
    if (object[at + 1] == '-') return object.substr(0, at + 2);
  return "";
}

/// That of the target's cells, or else of a name such as "power (kW)"; "" if it is not known.
std::string unit_of(const ModelCard& card, const std::string& target) {
  const auto found = card.rows.units.find(target);
  if (found == card.rows.units.end()) return split_column_unit(target).second;
  const std::string& unit = found->second;
  return unit.ends_with('=') ? "" : unit.starts_with('*') ? "°" + unit.substr(1) : unit;
}

}  // namespace

PredictionSensors::PredictionSensors(std::string board, std::string job, bool has_only_alarms)
    : board_(std::move(board)),
      job_(std::move(job)),
      prefix_("signet/" + topic_level(board_) + "/" + topic_level(job_)),
      device_("signet_predict_" + topic_part(board_) + "_-" + topic_part(job_)),
      has_only_alarms_(has_only_alarms) {}

std::vector<PredictionSensors::Sensor> PredictionSensors::sensors_of_alarms(const ModelCard& card) {
  if (card.model.loss == LossKind::Reconstruction)
    return {{"alarm", Kind::Alarm}, {"causes", Kind::Names}};
  return {{"alarm", Kind::Alarm},
          {.key = "class", .kind = Kind::Text, .without_alarm = card.data.normal_class}};
}

std::vector<PredictionSensors::Sensor> PredictionSensors::sensors_of_predictions(
    const ModelCard& card, const PredictionFormat& format) {
  std::vector<Sensor> sensors;
  switch (card.model.loss) {
    case LossKind::SoftmaxCrossEntropy:
      sensors = {{"class", Kind::Text}, {"probability", Kind::Number}};
      for (std::size_t i = 0; format.all_probabilities && i < card.model.outputs; ++i)
        sensors.push_back({"p_" + name_or_number(card.class_names, i), Kind::Number});
      break;
    case LossKind::MeanAbsoluteError:
    case LossKind::MeanSquaredError:
      for (std::size_t i = 0; i < card.model.outputs / card.data.series.steps_count(); ++i) {
        const std::string target = name_or_number(card.data.target_columns, i),
                          unit = unit_of(card, target);
        sensors.push_back({target, Kind::Number, true, unit});
        std::vector<const char*> suffixes;
        if (format.intervals) suffixes = {"_low", "_high"};
        if (card.forecasts_changes())
          suffixes.insert(suffixes.end(), {kErrorSuffix, kTrivialErrorSuffix});
        // Home Assistant would store a curve again for each of them.
        for (const char* suffix : suffixes)
          sensors.push_back({name_beside(card, i, suffix), Kind::Number, false, unit});
      }
      break;
    case LossKind::Reconstruction:
      sensors = {{"score", Kind::Number}, {"most_different", Kind::Text}};
      if (format.threshold) sensors.push_back({"anomaly", Kind::Problem});
      if (format.threshold && card.has_running_inputs())
        sensors.insert(
            sensors.end(),
            {{"threshold", Kind::Number}, {"alarm", Kind::Alarm}, {"causes", Kind::Names}});
      break;
  }
  return sensors;
}

void PredictionSensors::set_model(const ModelCard& card, const PredictionFormat& format) {
  std::vector<Sensor> sensors =
      has_only_alarms_ ? sensors_of_alarms(card) : sensors_of_predictions(card, format);
  const bool has_groups = !card.data.series.group_column.empty();
  changed_ = changed_ || sensors != sensors_ || has_groups != has_groups_;
  if (std::exchange(has_groups_, has_groups) != has_groups) groups_.clear();
  // Configurations with another unit are sent again.
  if (std::ranges::equal(sensors, sensors_, {}, &Sensor::key, &Sensor::key) && sensors != sensors_)
    retained_.merge(std::exchange(announced_, {}));
  sensors_ = std::move(sensors);
  if (!has_groups) groups_.insert("");
}

std::string PredictionSensors::topic_of(const std::string& group) const {
  return group.empty() ? topic() : topic() + "/" + topic_level(group.substr(0, kGroupBytesMax));
}

MqttMessage PredictionSensors::prediction(const std::string& group, std::string json) {
  const std::string name = group.substr(0, kGroupBytesMax);
  if (groups_.size() < kGroupsMax && groups_.insert(name).second) changed_ = true;
  return {topic_of(name), std::move(json), groups_.contains(name), has_only_alarms_};
}

std::string PredictionSensors::configuration_topic(const Sensor& sensor,
                                                   const std::string& object) const {
  const std::string component = sensor.is_binary() ? "binary_sensor" : "sensor";
  return "homeassistant/" + component + "/" + device_ + "/" + object + "/config";
}

// See home-assistant.io/integrations/mqtt, MQTT discovery.
MqttMessage PredictionSensors::configuration(const Sensor& sensor, const std::string& group) const {
  const std::string object =
      (group.empty() ? "" : topic_part(group) + "_-") + topic_part(sensor.key);
  std::string value = "value_json[" + json_text(sensor.key) + "]";
  if (sensor.kind == Kind::Alarm) value = "1 if " + value + R"( in ["start", "on"] else 0)";
  // A state has at most 255 characters.
  if (sensor.kind == Kind::Names) value = "(" + value + R"( | join(" + "))[:255])";
  // The end of an alarm repeats its class and its causes.
  if (has_only_alarms_ && sensor.kind != Kind::Alarm)
    value += R"( if value_json["alarm"] == "start" else )" + json_text(sensor.without_alarm);
  Json config = {{"name", group.empty() ? sensor.key : group + " " + sensor.key},
                 {"unique_id", device_ + "_-" + object},
                 {"state_topic", topic_of(group)},
                 {"value_template", "{{ " + value + " }}"},
                 {"json_attributes_topic", topic_of(group)},
                 {"availability_topic", availability_topic()},
                 {"device",
                  {{"identifiers", Json::array({device_})},
                   {"name", "Signet " + job_ + " on " + board_},
                   {"manufacturer", "Signet"},
                   {"model", "predictions"},
                   {"sw_version", kVersion}}},
                 {"origin", {{"name", "Signet"}, {"sw_version", kVersion}}}};
  if (!sensor.has_attributes) config.erase("json_attributes_topic");
  if (sensor.kind == Kind::Number) config["state_class"] = "measurement";
  if (!sensor.unit.empty()) config["unit_of_measurement"] = sensor.unit;
  if (sensor.is_binary())
    config.update({{"device_class", "problem"}, {"payload_on", "1"}, {"payload_off", "0"}});
  return {configuration_topic(sensor, object), print_json(config)};
}

/// A group that has had no prediction since the start keeps its sensors, and with them the settings
/// that users have made in Home Assistant.
bool PredictionSensors::is_of_model(const std::string& topic) const {
  const std::string group = group_in_topic(topic);
  if (group.empty() ? !groups_.contains("") : !has_groups_) return false;
  return std::ranges::any_of(sensors_, [&](const Sensor& sensor) {
    return topic == configuration_topic(sensor, group + topic_part(sensor.key));
  });
}

void PredictionSensors::note_retained(const std::string& topic) {
  retained_.insert(topic);
  changed_ = changed_ || !is_of_model(topic);
}

std::vector<MqttMessage> PredictionSensors::configurations(bool all) {
  std::vector<MqttMessage> messages;
  if (sensors_.empty() || (!std::exchange(changed_, false) && !all)) return messages;
  std::set<std::string> before = std::exchange(announced_, {});
  for (const std::string& group : groups_)
    for (const Sensor& sensor : sensors_) {
      MqttMessage message = configuration(sensor, group);
      announced_.insert(message.topic);
      if (before.erase(message.topic) == 0 || all) messages.push_back(std::move(message));
    }
  retained_.merge(before);
  std::erase_if(retained_, [&](const std::string& topic) {
    if (is_of_model(topic)) return false;
    messages.push_back({topic, ""});
    return true;
  });
  return messages;
}

}  // namespace signet
