#include "agent/follow/publisher.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

#include "core/base/json.hpp"
#include "core/platform/log.hpp"

namespace signet {
namespace publisher_detail {

std::vector<std::string> filters_of(const PredictionSensors& sensors) {
  std::vector<std::string> filters{sensors.configurations_filter()};
  if (sensors.has_only_alarms()) filters.push_back(sensors.topic() + "/#");
  return filters;
}

/// The notice of the end for that of a start, whose time is not known; "" for any other text.
std::string end_of(const std::string& start) {
  Json notice = parse_json(start);
  if (!notice.is_object() || !notice.contains("alarm") || notice.at("alarm") != "start") return "";
  notice["alarm"] = "end";
  return print_json(notice);
}

}  // namespace publisher_detail

Publisher::Publisher(const BrokerAddress& broker, PredictionSensors sensors, bool available)
    : sensors_(std::move(sensors)),
      link_({broker, sensors_.availability_topic(), [this](bool all) { return take_messages(all); },
             "reporting predictions (topic " + sensors_.topic() + ") to Home Assistant",
             publisher_detail::filters_of(sensors_),
             [this](const MqttMessage& message) { receive(message); }, available,
             sensors_.has_only_alarms()}) {}

// The link asks for all messages again when it closes.
Publisher::~Publisher() {
  const std::lock_guard lock(mutex_);
  newest_.clear();
}

void Publisher::set_available(bool available) {
  link_.set_available(available);
  const std::lock_guard lock(mutex_);
  if (!available) newest_.clear();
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
  if (forecasts_ && message.retained) newest_.insert_or_assign(message.topic, message);
  if (sensors_.has_only_alarms() && message.retained) earlier_ends_[message.topic].clear();
  backlog_.add(std::move(message));
  link_.wake();
}

void Publisher::end_earlier_alarm(const std::string& group) {
  std::unique_lock lock(mutex_);
  const auto found = earlier_ends_.find(sensors_.topic_of(group));
  if (found == earlier_ends_.end() || found->second.empty()) return;
  std::string end = std::exchange(found->second, "");
  lock.unlock();
  publish(group, std::move(end));
}

void Publisher::receive(const MqttMessage& message) {
  if (!message.retained) return;
  const std::lock_guard lock(mutex_);
  if (message.topic.starts_with(sensors_.topic())) {
    earlier_ends_.try_emplace(message.topic, publisher_detail::end_of(message.payload));
    return;
  }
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
