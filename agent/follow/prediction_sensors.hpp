#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <vector>

#include "core/model/file/model_card.hpp"
#include "core/mqtt/mqtt_message.hpp"
#include "core/predict/prediction_text.hpp"

namespace signet {

/// The MQTT topics of predictions, and the messages by which Home Assistant discovers their values
/// as the sensors of a device. Each value of data.group has its own topic and sensors.
class PredictionSensors {
 public:
  /// Further groups get no sensors, and their predictions are not retained.
  static constexpr std::size_t kGroupsMax = 256;

  PredictionSensors(std::string board, std::string job);

  /// The topic of predictions that have no group.
  std::string topic() const { return prefix_ + "/prediction"; }
  std::string availability_topic() const { return prefix_ + "/availability"; }

  void set_model(const ModelCard& card, const PredictionFormat& format);
  /// The message of a prediction, which is a JSON object.
  MqttMessage prediction(const std::string& group, std::string json);
  /// The configurations of sensors that have changed since the last call, or `all`.
  std::vector<MqttMessage> configurations(bool all);

 private:
  enum class Kind { Text, Number, Problem };
  struct Sensor {
    std::string key;
    Kind kind;

    bool operator==(const Sensor&) const = default;
  };

  std::string topic_of(const std::string& group) const;
  MqttMessage configuration(const Sensor& sensor, const std::string& group) const;

  std::string board_, job_, prefix_;
  std::vector<Sensor> sensors_;
  std::set<std::string> groups_;
  std::set<std::string> announced_;  // topics of configurations
  bool changed_ = false;
};

}  // namespace signet
