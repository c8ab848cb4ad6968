#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <iterator>
#include <utility>
#include <vector>

#include "core/mqtt/mqtt_message.hpp"

namespace signet {

/// Messages that wait for the broker. Beyond kBytesMax of memory, the oldest ones are dropped.
class Backlog {
 public:
  static constexpr std::size_t kBytesMax = std::size_t{1} << 20;

  void add(MqttMessage message) {
    bytes_ += memory_of(message);
    messages_.push_back(std::move(message));
    for (; bytes_ > kBytesMax && messages_.size() > 1; ++dropped_) {
      bytes_ -= memory_of(messages_.front());
      messages_.pop_front();
    }
  }
  /// Moves all messages to the end of `into`. Returns how many were dropped since the last call.
  std::uint64_t take(std::vector<MqttMessage>& into) {
    std::ranges::move(messages_, std::back_inserter(into));
    messages_.clear();
    bytes_ = 0;
    return std::exchange(dropped_, 0);
  }
  bool is_half_full() const { return bytes_ > kBytesMax / 2; }

 private:
  static std::size_t memory_of(const MqttMessage& message) {
    return sizeof message + message.topic.size() + message.payload.size();
  }

  std::deque<MqttMessage> messages_;
  std::size_t bytes_ = 0;
  std::uint64_t dropped_ = 0;
};

}  // namespace signet
