#pragma once

#include <string>

#include "coordinator/config/broker_address.hpp"
#include "coordinator/mqtt/home_assistant.hpp"

struct mosquitto;

namespace signet {

/// A connection to an MQTT broker, by libmosquitto. Not thread-safe. Calls only block while they
/// look up the address of a host.
class MqttClient {
 public:
  /// `will`: published by the broker if the connection breaks.
  MqttClient(const BrokerAddress& broker, const MqttMessage& will);
  ~MqttClient();
  MqttClient(const MqttClient&) = delete;
  MqttClient& operator=(const MqttClient&) = delete;

  /// Starts to connect. Returns false if that is impossible.
  bool connect();
  /// Sends and receives for up to 200 ms. Returns false if the connection or its attempt has
  /// failed.
  bool process();
  bool connected() const { return connected_; }
  /// True if messages are waiting to be sent.
  bool is_sending() const;
  /// Error of the last connect() or process() that returned false.
  std::string error_text() const;
  void publish(const MqttMessage& message);
  void disconnect();

 private:
  BrokerAddress broker_;
  mosquitto* handle_ = nullptr;
  bool connected_ = false;
  int outcome_ = 0, refused_ = 0;  // of libmosquitto; of the broker
};

}  // namespace signet
