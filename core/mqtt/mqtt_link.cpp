#include "core/mqtt/mqtt_link.hpp"

#include <algorithm>
#include <atomic>
#include <condition_variable>
#include <mutex>
#include <optional>
#include <thread>
#include <utility>

#include "core/base/digest.hpp"
#include "core/base/random.hpp"
#include "core/base/text.hpp"
#include "core/mqtt/keep_alive.hpp"
#include "core/mqtt/mqtt_client.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"
#include "core/platform/threads/waker.hpp"

namespace signet {

namespace {

constexpr Duration kMessagesEvery = std::chrono::seconds(5), kCloseMax = std::chrono::seconds(3);
constexpr Duration kRetryFirst = std::chrono::seconds(1), kRetryMost = std::chrono::minutes(1);
constexpr Duration kHandshakePause = std::chrono::milliseconds(20);
constexpr Duration kMeteredRetryMost = std::chrono::minutes(15);
// Without an acknowledgement for so long, a connection counts as lost.
constexpr Duration kAcknowledgementMax = std::chrono::seconds(30);
// The will of an earlier connection may come late. If the broker does not let the link read its
// availability, the link repeats it after this time, and then less and less often.
constexpr Duration kRepeatFirst = std::chrono::minutes(1), kRepeatMost = std::chrono::hours(24);
constexpr unsigned kShortConnectionsMax = 3;

const char* availability_text(bool online) {
  return online ? "online" : "offline";
}

/// The same after a reboot, so that the broker replaces the dead connection instead of sending its
/// will later. Boards that share a name do not replace each other; containers have no machine id.
/// Each broker must accept 23 letters and digits.
std::string client_id(const std::string& availability_topic) {
  const auto machine = read_file("/etc/machine-id");
  return "signet" +
         to_hex(mix(hash_text(availability_topic), hash_text(machine ? to_text(*machine) : "")));
}

}  // namespace

struct MqttLink::Shared {
  explicit Shared(Setup given) : setup(std::move(given)) {}

  Setup setup;  // messages and receive: under messages_mutex
  std::mutex messages_mutex, mutex;
  std::condition_variable changed;
  bool closing = false, stay_online = false, closed = false;  // under the mutex
  Waker waker;
  std::atomic<bool> requested = false, available = setup.available;

  bool has_availability() const { return !setup.availability_topic.empty(); }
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
  void await_retry();
  bool is_answered(const MqttClient& client);
  void on_connected(MqttClient& client);
  void on_failure(const std::string& why, bool was_connected);
  void announce(MqttClient& client, bool online);
  void receive(MqttClient& client);
  void send(MqttClient& client, bool all);
  void send_last_messages(MqttClient& client);
  void log_failure(const std::string& why, bool was_connected);

  std::string logged;  // last error in the log
  KeepAlive keep_alive{setup.is_metered};
  std::vector<MqttMessage> unacknowledged;  // of the last connection
  std::size_t awaited = 0;                  // acknowledgements
  Instant acknowledgement_due{};
  Duration retry_wait = kRetryFirst, repeat_wait = kRepeatFirst;
  Instant connected_at{}, announcement_due{};
  bool announced = false;          // the availability that was sent last
  unsigned short_connections = 0;  // in succession
};

void MqttLink::Shared::on_connected(MqttClient& client) {
  connected_at = steady_now();
  if (short_connections < kShortConnectionsMax) {
    log_info("{} through {}", setup.activity, setup.broker.text());
    logged = "";
  }
  repeat_wait = kRepeatFirst;
  announce(client, available);
  if (has_availability()) client.subscribe(setup.availability_topic);
  for (const std::string& filter : setup.filters) client.subscribe(filter);
  for (const MqttMessage& message : std::exchange(unacknowledged, {})) client.publish(message);
}

void MqttLink::Shared::announce(MqttClient& client, bool online) {
  announced = online;
  announcement_due = steady_now() + repeat_wait;
  repeat_wait = std::min(2 * repeat_wait, kRepeatMost);
  if (has_availability()) client.publish({setup.availability_topic, availability_text(online)});
}

void MqttLink::Shared::receive(MqttClient& client) {
  for (const std::string& filter : client.take_refused_filters())
    log_warning(
        "{}: the broker refuses the subscription to {}; allow this MQTT user to read that topic",
        setup.broker.text(), quoted_text(filter));
  for (const MqttMessage& message : client.take_received()) {
    const std::lock_guard lock(messages_mutex);
    if (message.topic != setup.availability_topic) {
      if (setup.receive) setup.receive(message);
    } else {
      // Another text is the will of an earlier connection, which has come late.
      announcement_due = message.payload == availability_text(announced) ? kNever : Instant();
    }
  }
}

void MqttLink::Shared::send(MqttClient& client, bool all) {
  requested = false;
  const bool online = available;
  for (const MqttMessage& message : messages(all)) client.publish(message);
  if (online != announced || steady_now() >= announcement_due) announce(client, online);
}

/// Connects, and exchanges messages until the connection fails or close() is called.
void MqttLink::Shared::run_connection() {
  const MqttMessage will{setup.availability_topic, availability_text(false)};
  MqttClient client(setup.broker, has_availability() ? client_id(will.topic) : "",
                    has_availability() ? std::optional(will) : std::nullopt);
  bool was_connected = false, works = client.connect(keep_alive.interval());
  Instant next{};
  while (works && is_answered(client) && !is_closing()) {
    works = client.connected() ? client.process_until(waker.descriptor()) : client.process();
    waker.drain();
    receive(client);
    if (!client.connected()) {
      // process() returns at once, without an error, if the peer has reset a TLS handshake.
      pause(kHandshakePause);
      continue;
    }
    const bool all = !std::exchange(was_connected, true);
    if (all) on_connected(client);
    // Waits until a slow broker has received the previous messages.
    if (!all && ((steady_now() < next && !requested) || client.is_sending())) continue;
    send(client, all);
    next = steady_now() + kMessagesEvery;
  }
  if (works && is_closing()) return send_last_messages(client);
  if (was_connected) {
    unacknowledged = client.take_unacknowledged();
    keep_alive.note_lost_connection(steady_now() - connected_at);
  }
  if (client.has_rejected_identifier()) keep_alive.note_rejected_identifier();
  on_failure(works ? "no answer" : client.error_text(), was_connected);
}

/// False if an acknowledgement is overdue. A ping would take minutes to show that.
bool MqttLink::Shared::is_answered(const MqttClient& client) {
  const std::size_t count = client.unacknowledged_count();
  if (std::exchange(awaited, count) != count)
    acknowledgement_due = steady_now() + kAcknowledgementMax;
  return count == 0 || steady_now() < acknowledgement_due;
}

/// New messages shorten the long waits of a metered link.
void MqttLink::Shared::await_retry() {
  pause(std::min(retry_wait, kRetryMost));
  if (retry_wait > kRetryMost) {
    std::unique_lock lock(mutex);
    changed.wait_for(lock, retry_wait - kRetryMost, [this] { return closing || requested; });
  }
  requested = false;  // A new connection asks for all messages.
  retry_wait = std::min(2 * retry_wait, setup.is_metered ? kMeteredRetryMost : kRetryMost);
}

/// Two links with one client id replace each other's connections. They then do so less and less
/// often, and say it once.
void MqttLink::Shared::on_failure(const std::string& why, bool was_connected) {
  const bool was_short = was_connected && steady_now() - connected_at < 2 * kRetryMost;
  short_connections = was_short ? short_connections + 1 : 0;
  if (short_connections < kShortConnectionsMax) {
    if (was_connected) retry_wait = kRetryFirst;
    return log_failure(why, was_connected);
  }
  log_failure("the broker closes each connection after a short time" +
                  (has_availability() ? ", which happens if a second program uses the topic " +
                                            setup.availability_topic
                                      : ""),
              true);
}

void MqttLink::Shared::log_failure(const std::string& why, bool was_connected) {
  if (std::exchange(logged, why) == why) return;
  log_warning("{}: {} ({}); trying again", setup.broker.text(),
              was_connected ? "the connection to the MQTT broker was lost"
                            : "no connection to an MQTT broker",
              why);
}

void MqttLink::Shared::send_last_messages(MqttClient& client) {
  if (!client.connected()) return;
  for (const MqttMessage& message : messages(true)) client.publish(message);
  if (!stay_online) announce(client, false);
  // A message for a closed socket resets the connection. The broker would then drop what it has not
  // read yet, and send the will.
  client.unsubscribe();
  const Instant end = steady_now() + kCloseMax / 2;
  while (client.is_sending() && steady_now() < end && client.process()) continue;
  client.disconnect();
  while (client.connected() && steady_now() < end && client.process()) continue;
}

void MqttLink::Shared::run() {
  while (!is_closing()) {
    run_connection();
    await_retry();
  }
  const std::lock_guard lock(mutex);
  closed = true;
  changed.notify_all();
}

MqttLink::MqttLink(Setup setup) : shared_(std::make_shared<Shared>(std::move(setup))) {
  std::thread([shared = shared_] { shared->run(); }).detach();
}

void MqttLink::wake() {
  {
    const std::lock_guard lock(shared_->mutex);
    shared_->requested = true;
  }
  shared_->changed.notify_all();
  shared_->waker.wake();
}

void MqttLink::set_available(bool available) {
  if (shared_->available.exchange(available) != available) wake();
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
  shared_->setup.receive = nullptr;
}

}  // namespace signet
