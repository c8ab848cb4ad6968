#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <vector>

#include "core/model/file/model_card.hpp"
#include "core/mqtt/mqtt_message.hpp"
#include "core/predict/prediction_text.hpp"

namespace signet {

/// For name_beside(): the live error of a forecast, and that of the trivial answer.
inline constexpr const char *kErrorSuffix = "_error", *kTrivialErrorSuffix = "_trivial_error";

/// The MQTT topics of predictions, and the messages by which Home Assistant discovers their values
/// as the sensors of a device. Each value of data.group has its own topic and sensors.
class PredictionSensors {
 public:
  /// Further groups get no sensors, and their predictions are not retained.
  static constexpr std::size_t kGroupsMax = 256;

  /// With `has_only_alarms`, the messages are the starts and ends of alarms.
  PredictionSensors(std::string board, std::string job, bool has_only_alarms = false);

  bool has_only_alarms() const { return has_only_alarms_; }

  /// The topic of predictions that have no group.
  std::string topic() const { return prefix_ + (has_only_alarms_ ? "/alarm" : "/prediction"); }
  std::string topic_of(const std::string& group) const;
  std::string availability_topic() const { return prefix_ + "/availability"; }
  /// Matches the topics of the configurations of this device, for all models.
  std::string configurations_filter() const { return "homeassistant/+/" + device_ + "/+/config"; }

  void set_model(const ModelCard& card, const PredictionFormat& format);
  /// The message of a prediction, which is a JSON object.
  MqttMessage prediction(const std::string& group, std::string json);
  /// Takes the topic of a configuration that the broker has, perhaps from an earlier process.
  void note_retained(const std::string& topic);
  /// The configurations of sensors that have changed since the last call, or `all`, and empty
  /// messages that remove the sensors which the model does not have.
  std::vector<MqttMessage> configurations(bool all);

 private:
  enum class Kind { Text, Names, Number, Problem, Alarm };
  struct Sensor {
    std::string key;
    Kind kind;
    bool has_attributes = true;
    std::string unit = {};
    std::string without_alarm = {};  ///< its state between two alarms

    bool is_binary() const { return kind == Kind::Problem || kind == Kind::Alarm; }
    bool operator==(const Sensor&) const = default;
  };

  static std::vector<Sensor> sensors_of_predictions(const ModelCard& card,
                                                    const PredictionFormat& format);
  static std::vector<Sensor> sensors_of_alarms(const ModelCard& card);
  std::string configuration_topic(const Sensor& sensor, const std::string& object) const;
  MqttMessage configuration(const Sensor& sensor, const std::string& group) const;
  bool is_of_model(const std::string& topic) const;

  std::string board_, job_, prefix_, device_;
  std::vector<Sensor> sensors_;
  std::set<std::string> groups_;
  std::set<std::string> announced_;  // topics of configurations
  std::set<std::string> retained_;   // the same, also of earlier processes
  bool has_only_alarms_;
  bool has_groups_ = false, changed_ = false;
};

}  // namespace signet
