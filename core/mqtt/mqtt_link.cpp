#include "core/mqtt/mqtt_link.hpp"

#include <algorithm>
#include <atomic>
#include <condition_variable>
#include <mutex>
#include <thread>
#include <utility>

#include "core/mqtt/mqtt_client.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/log.hpp"
#include "core/platform/threads/waker.hpp"

namespace signet {

namespace {

constexpr Duration kMessagesEvery = std::chrono::seconds(5), kCloseMax = std::chrono::seconds(3);
constexpr Duration kRetryFirst = std::chrono::seconds(1), kRetryMost = std::chrono::minutes(1);
constexpr Duration kHandshakePause = std::chrono::milliseconds(20);

}  // namespace

struct MqttLink::Shared {
  explicit Shared(Setup given) : setup(std::move(given)) {}

  Setup setup;  // messages: under messages_mutex
  std::mutex messages_mutex, mutex;
  std::condition_variable changed;
  bool closing = false, stay_online = false, closed = false;  // under the mutex
  Waker waker;
  std::atomic<bool> requested = false;

  bool is_closing() {
    const std::lock_guard lock(mutex);
    return closing;
  }
  /// Ends early if close() is called.
  void pause(Duration duration) {
    std::unique_lock lock(mutex);
    changed.wait_for(lock, duration, [this] { return closing; });
  }
  std::vector<MqttMessage> messages(bool all) {
    const std::lock_guard lock(messages_mutex);
    return setup.messages ? setup.messages(all) : std::vector<MqttMessage>();
  }

  // The thread.
  void run();
  void run_connection();
  void on_connected(MqttClient& client);
  void send_last_messages(MqttClient& client);
  void log_failure(const std::string& why, bool was_connected);

  std::string logged;  // last error in the log
  Duration retry_wait = kRetryFirst;
};

void MqttLink::Shared::on_connected(MqttClient& client) {
  log_info("reporting {} to Home Assistant through {}", setup.subject, setup.broker.text());
  logged = "";
  retry_wait = kRetryFirst;
  client.publish({setup.availability_topic, "online"});
}

/// Connects, and sends messages until the connection fails or close() is called.
void MqttLink::Shared::run_connection() {
  MqttClient client(setup.broker, {setup.availability_topic, "offline"});
  bool was_connected = false, works = client.connect();
  Instant next{};
  while (works && !is_closing()) {
    works = client.connected() ? client.process_until(waker.descriptor()) : client.process();
    waker.drain();
    if (!client.connected()) {
      // process() returns at once, without an error, if the peer has reset a TLS handshake.
      pause(kHandshakePause);
      continue;
    }
    const bool all = !std::exchange(was_connected, true);
    if (all) on_connected(client);
    // Waits until a slow broker has received the previous messages.
    if (!all && ((steady_now() < next && !requested) || client.is_sending())) continue;
    requested = false;
    for (const MqttMessage& message : messages(all)) client.publish(message);
    next = steady_now() + kMessagesEvery;
  }
  if (!works) return log_failure(client.error_text(), was_connected);
  send_last_messages(client);
}

void MqttLink::Shared::log_failure(const std::string& why, bool was_connected) {
  if (std::exchange(logged, why) == why) return;
  log_warning("{}: {}: {}; trying again", setup.broker.text(),
              was_connected ? "the connection to the MQTT broker was lost"
                            : "no connection to an MQTT broker",
              why);
}

void MqttLink::Shared::send_last_messages(MqttClient& client) {
  if (!client.connected()) return;
  for (const MqttMessage& message : messages(true)) client.publish(message);
  if (!stay_online) client.publish({setup.availability_topic, "offline"});
  const Instant end = steady_now() + kCloseMax / 2;
  while (client.is_sending() && steady_now() < end && client.process()) continue;
  client.disconnect();
  while (client.connected() && steady_now() < end && client.process()) continue;
}

void MqttLink::Shared::run() {
  while (!is_closing()) {
    run_connection();
    pause(retry_wait);
    retry_wait = std::min<Duration>(2 * retry_wait, kRetryMost);
  }
  const std::lock_guard lock(mutex);
  closed = true;
  changed.notify_all();
}

MqttLink::MqttLink(Setup setup) : shared_(std::make_shared<Shared>(std::move(setup))) {
  std::thread([shared = shared_] { shared->run(); }).detach();
}

void MqttLink::wake() {
  shared_->requested = true;
  shared_->waker.wake();
}

void MqttLink::close(bool stay_online) {
  {
    std::unique_lock lock(shared_->mutex);
    if (std::exchange(shared_->closing, true)) return;
    shared_->stay_online = stay_online;
    shared_->changed.notify_all();
    shared_->changed.wait_for(lock, kCloseMax, [this] { return shared_->closed; });
  }
  const std::lock_guard lock(shared_->messages_mutex);
  shared_->setup.messages = nullptr;
}

}  // namespace signet
