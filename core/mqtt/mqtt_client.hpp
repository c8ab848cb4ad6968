#pragma once

#include <string>

#include "core/mqtt/broker_address.hpp"
#include "core/mqtt/mqtt_message.hpp"

struct mosquitto;

namespace signet {

/// One connection to an MQTT broker, by libmosquitto. Not thread-safe. Each attempt needs a new
/// object, because libmosquitto 2.0.11 cannot set up TLS twice.
class MqttClient {
 public:
  /// `will`: published by the broker if the connection breaks.
  MqttClient(const BrokerAddress& broker, const MqttMessage& will);
  ~MqttClient();
  MqttClient(const MqttClient&) = delete;
  MqttClient& operator=(const MqttClient&) = delete;

  /// Tries each address of the host, and blocks until one accepts or all have failed. process()
  /// does the handshakes of TLS and MQTT.
  bool connect();
  /// Sends and receives for up to 200 ms. Returns false if the connection or its attempt has
  /// failed.
  bool process();
  /// Like process(), but returns as soon as the descriptor `wake` is readable.
  bool process_until(int wake);
  bool connected() const { return connected_; }
  /// True if messages are waiting to be sent.
  bool is_sending() const;
  /// Error of the last connect() or process() that returned false.
  std::string error_text() const;
  void publish(const MqttMessage& message);
  void disconnect();

 private:
  /// Records the result of a call of libmosquitto. Returns true for a success.
  bool note(int outcome);

  BrokerAddress broker_;
  mosquitto* handle_ = nullptr;
  bool connected_ = false, wrong_host_ = false;
  int errno_ = 0;
  int outcome_ = 0, refused_ = 0;  // of libmosquitto; of the broker
};

}  // namespace signet
