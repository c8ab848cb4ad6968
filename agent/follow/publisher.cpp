#include "agent/follow/publisher.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

#include "core/platform/log.hpp"

namespace signet {

Publisher::Publisher(const BrokerAddress& broker, PredictionSensors sensors, bool available)
    : sensors_(std::move(sensors)),
      link_({broker,
             sensors_.availability_topic(),
             [this](bool all) { return take_messages(all); },
             "reporting predictions (topic " + sensors_.topic() + ") to Home Assistant",
             {sensors_.configurations_filter()},
             [this](const MqttMessage& message) { receive(message); },
             available,
             sensors_.has_only_alarms()}) {}

// The link asks for all messages again when it closes.
Publisher::~Publisher() {
  const std::lock_guard lock(mutex_);
  newest_.clear();
}

void Publisher::set_available(bool available) {
  link_.set_available(available);
  const std::lock_guard lock(mutex_);
  if (!available && forecasts_) newest_.clear();
}

void Publisher::set_model(const ModelCard& card, const PredictionFormat& format) {
  const std::lock_guard lock(mutex_);
  sensors_.set_model(card, format);
  forecasts_ = card.data.series.forecasts();
  link_.wake();
}

void Publisher::publish(const std::string& group, std::string json) {
  std::unique_lock lock(mutex_);
  if (!stalled_)
    stalled_ = !taken_.wait_for(lock, std::chrono::seconds(2),
                                [this] { return !backlog_.is_half_full(); });
  MqttMessage message = sensors_.prediction(group, std::move(json));
  const bool is_state = forecasts_ || sensors_.has_only_alarms();
  if (is_state && message.retained) newest_.insert_or_assign(message.topic, message);
  backlog_.add(std::move(message));
  link_.wake();
}

void Publisher::note_normal(const std::string& group) {
  std::unique_lock lock(mutex_);
  // Further groups have no sensors, and no retained state.
  if (newest_.size() >= PredictionSensors::kGroupsMax || newest_.contains(sensors_.topic_of(group)))
    return;
  lock.unlock();
  publish(group, R"({"alarm": "off"})");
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
  for (const auto& [topic, message] : newest_)
    if (all && std::ranges::count(messages, topic, &MqttMessage::topic) == 0)
      messages.push_back(message);
  stalled_ = false;
  taken_.notify_all();
  return messages;
}

}  // namespace signet
