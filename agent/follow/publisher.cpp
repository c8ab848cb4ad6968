#include "agent/follow/publisher.hpp"

#include <chrono>
#include <utility>

#include "core/platform/log.hpp"

namespace signet {

Publisher::Publisher(const BrokerAddress& broker, PredictionSensors sensors)
    : sensors_(std::move(sensors)),
      link_({broker,
             sensors_.availability_topic(),
             [this](bool all) { return take_messages(all); },
             "reporting predictions (topic " + sensors_.topic() + ") to Home Assistant",
             {sensors_.configurations_filter()},
             [this](const MqttMessage& message) { receive(message); }}) {}

void Publisher::set_model(const ModelCard& card, const PredictionFormat& format) {
  const std::lock_guard lock(mutex_);
  sensors_.set_model(card, format);
  link_.wake();
}

void Publisher::publish(const std::string& group, std::string json) {
  std::unique_lock lock(mutex_);
  if (!stalled_)
    stalled_ = !taken_.wait_for(lock, std::chrono::seconds(2),
                                [this] { return !backlog_.is_half_full(); });
  backlog_.add(sensors_.prediction(group, std::move(json)));
  link_.wake();
}

void Publisher::receive(const MqttMessage& message) {
  if (!message.retained) return;
  const std::lock_guard lock(mutex_);
  sensors_.note_retained(message.topic);
  link_.wake();
}

std::vector<MqttMessage> Publisher::take_messages(bool all) {
  const std::lock_guard lock(mutex_);
  std::vector<MqttMessage> messages = sensors_.configurations(all);
  if (const std::uint64_t dropped = backlog_.take(messages); dropped > 0)
    log_warning(
        "the oldest {} predictions were not published, because the broker was unreachable or slow",
        dropped);
  stalled_ = false;
  taken_.notify_all();
  return messages;
}

}  // namespace signet
