#pragma once

#include <algorithm>
#include <chrono>

#include "core/base/time.hpp"

namespace signet {

/// Chooses the time between the pings of an idle MQTT connection, each of which takes 160 bytes.
///
/// On a metered link it is just below the four minutes after which many carriers forget a
/// connection. Behind a router that forgets sooner, each connection would end at its first ping,
/// and cost far more than the pings save. Two such connections in succession therefore halve the
/// time, until one has lasted for a day.
class KeepAlive {
 public:
  static constexpr std::chrono::seconds kUsual{30}, kMetered{220};

  explicit KeepAlive(bool is_metered) : longest_(is_metered ? kMetered : kUsual) {}

  std::chrono::seconds interval() const { return time_; }

  void note_lost_connection(Duration lasted) {
    // An unanswered ping ends the connection when the next one is due.
    const bool was_forgotten = lasted >= time_ && lasted < 2 * time_ + kUsual;
    forgotten_ = was_forgotten ? forgotten_ + 1 : 0;
    if (lasted >= std::chrono::days(1)) time_ = longest_;
    if (forgotten_ < 2) return;
    time_ = std::max(time_ / 2, kUsual);
    forgotten_ = 0;
  }
  /// A broker with a limit refuses a longer time as if the client's identifier were wrong.
  void note_rejected_identifier() { time_ = kUsual; }

 private:
  std::chrono::seconds longest_, time_ = longest_;
  int forgotten_ = 0;
};

}  // namespace signet
