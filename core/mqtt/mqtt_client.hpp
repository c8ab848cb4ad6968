#pragma once

#include <chrono>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/mqtt/broker_address.hpp"
#include "core/mqtt/mqtt_message.hpp"

struct mosquitto;

namespace signet {

/// One connection to an MQTT broker, by libmosquitto. Not thread-safe. Each attempt needs a new
/// object, because libmosquitto 2.0.11 cannot set up TLS twice.
class MqttClient {
 public:
  /// The broker closes an earlier connection with the same `id`; "" gives a random one. It
  /// publishes `will` if the connection breaks.
  MqttClient(const BrokerAddress& broker, const std::string& id,
             const std::optional<MqttMessage>& will);
  ~MqttClient();
  MqttClient(const MqttClient&) = delete;
  MqttClient& operator=(const MqttClient&) = delete;

  /// Tries each address of the host, and blocks until one accepts or all have failed. process()
  /// does the handshakes of TLS and MQTT.
  bool connect(std::chrono::seconds keep_alive);
  /// Sends and receives for up to 200 ms. Returns false if the connection or its attempt has
  /// failed.
  bool process();
  /// Like process(), but returns as soon as the descriptor `wake` is readable.
  bool process_until(int wake);
  bool connected() const { return connected_; }
  /// True if messages are waiting to be sent or acknowledged.
  bool is_sending() const;
  /// Error of the last connect() or process() that returned false.
  std::string error_text() const;
  void publish(const MqttMessage& message);
  std::size_t unacknowledged_count() const { return unacknowledged_.size(); }
  /// The messages that must arrive, and may not have.
  std::vector<MqttMessage> take_unacknowledged();
  void subscribe(const std::string& filter);
  /// Ends all subscriptions. is_sending() is true until the broker has confirmed that.
  void unsubscribe();
  /// The messages that have arrived since the last call. Those that the broker had stored before
  /// the subscription are `retained`.
  std::vector<MqttMessage> take_received();
  /// True if the broker has refused the connection with "identifier rejected".
  bool has_rejected_identifier() const { return refused_ == 2; }
  /// The filters that the broker has refused since the last call.
  std::vector<std::string> take_refused_filters();
  void disconnect();

 private:
  /// Records the result of a call of libmosquitto. Returns true for a success.
  bool note(int outcome);
  void set_subscription_callbacks();

  BrokerAddress broker_;
  mosquitto* handle_ = nullptr;
  bool connected_ = false, wrong_host_ = false;
  int errno_ = 0;
  int outcome_ = 0, refused_ = 0;       // of libmosquitto; of the broker
  std::map<int, std::string> filters_;  // by the id of their request
  std::vector<std::string> refused_filters_;
  int unconfirmed_ = 0;  // requests to unsubscribe
  std::vector<MqttMessage> received_;
  std::vector<std::pair<int, MqttMessage>> unacknowledged_;  // with the ids of their requests
};

/// True if `text` is a topic, possibly with the wildcards + and #.
bool is_topic_filter(const std::string& text);

}  // namespace signet
