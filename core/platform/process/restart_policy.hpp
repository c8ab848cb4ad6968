#pragma once

#include <chrono>
#include <optional>

#include "core/base/time.hpp"

namespace signet {

/// Decides whether and when a program that ended is started again. Reads no clock.
class RestartPolicy {
 public:
  /// Starts without success before the policy gives up.
  static constexpr unsigned kStartsMax = 4;
  /// A program that ran so long and succeeded is started again as quickly as the first time.
  static constexpr Duration kSteady = std::chrono::minutes(10);
  static constexpr Duration kLongestWait = std::chrono::minutes(1);

  explicit RestartPolicy(Duration first_wait = std::chrono::seconds(1))
      : first_wait_(first_wait), wait_(first_wait) {}

  /// The program ended after it `ran` so long. `succeeded`: it did some of its work before that.
  /// Returns the wait before the next start, which doubles each time; none: do not start it again.
  std::optional<Duration> ended(bool succeeded, Duration ran);

 private:
  Duration first_wait_, wait_;
  unsigned failures_ = 0;
};

}  // namespace signet
