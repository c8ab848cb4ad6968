#pragma once

#include <condition_variable>
#include <map>
#include <mutex>
#include <string>
#include <vector>

#include "agent/follow/backlog.hpp"
#include "agent/follow/prediction_sensors.hpp"
#include "core/mqtt/mqtt_link.hpp"

namespace signet {

/// Publishes predictions at an MQTT broker, and keeps the newest ones while it is away.
class Publisher {
 public:
  Publisher(const BrokerAddress& broker, PredictionSensors sensors, bool available);
  ~Publisher();
  Publisher(const Publisher&) = delete;
  Publisher& operator=(const Publisher&) = delete;

  void set_model(const ModelCard& card, const PredictionFormat& format);
  /// In a burst it waits for the broker, but only once for one that takes no messages.
  void publish(const std::string& group, std::string json);
  /// Call it for a row of a group without an alarm. If nothing was published for the group yet,
  /// this gives it a state, which replaces whatever the broker has from an earlier process.
  void note_normal(const std::string& group);
  /// Makes the sensors available or unavailable, also after a reconnection. Call it after
  /// publish(), so that no outdated value is shown in between.
  void set_available(bool available);

 private:
  std::vector<MqttMessage> take_messages(bool all);
  void receive(const MqttMessage& message);

  std::mutex mutex_;
  std::condition_variable taken_;
  PredictionSensors sensors_;  // this and all but the last: under the mutex
  Backlog backlog_;
  bool stalled_ = false, forecasts_ = false;
  /// The current forecasts or states of alarms by topic, for each new connection.
  std::map<std::string, MqttMessage> newest_;
  MqttLink link_;  // last, because its thread uses the members above
};

}  // namespace signet
