#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "core/mqtt/broker_address.hpp"
#include "core/mqtt/mqtt_message.hpp"

namespace signet {

/// Exchanges messages with an MQTT broker on a thread of its own, so that its user never waits for
/// the broker. Reconnects after failures.
class MqttLink {
 public:
  struct Setup {
    BrokerAddress broker;
    /// For "online", and "offline" as the last will; "": none. A new link with this topic replaces
    /// the connection of an earlier one on this machine.
    std::string availability_topic;
    /// Returns the messages to send; `all`: also those that were sent before. Called on the thread
    /// of the link, every five seconds and after wake(), but only while the broker takes messages,
    /// and not after close().
    std::function<std::vector<MqttMessage>(bool all)> messages;
    std::string activity = "reporting this run to Home Assistant";  ///< for the log
    std::vector<std::string> filters = {};  ///< subscribed to in each connection
    /// Takes a message of a subscription. Called on the thread of the link, and not after close().
    std::function<void(const MqttMessage& message)> receive = {};
    bool available = true;  ///< until set_available()
    /// Saves traffic by rare pings, and by rare attempts to connect unless wake() is called.
    bool is_metered = false;
  };
  explicit MqttLink(Setup setup);
  ~MqttLink() { close(false); }
  MqttLink(const MqttLink&) = delete;
  MqttLink& operator=(const MqttLink&) = delete;

  /// Requests the messages at once.
  void wake();
  /// Sets the availability for this and later connections. It is sent after the messages that are
  /// waiting.
  void set_available(bool available);

  /// Sends the last messages and disconnects, within three seconds. `stay_online`: leaves the
  /// availability at "online", so that the result of a run remains visible. Only the first call has
  /// an effect.
  void close(bool stay_online);

 private:
  struct Shared;
  std::shared_ptr<Shared> shared_;  // Also used by the thread, which may block while it connects.
};

}  // namespace signet
