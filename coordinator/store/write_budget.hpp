#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>

#include "core/base/time.hpp"

namespace signet {

/// Limits disk writes to `per_day` bytes in any 24 hours, to protect SD cards. A fifth of them may
/// be written at once; the rest becomes available evenly, so that a long run slows down instead of
/// pausing for hours.
class WriteBudget {
 public:
  WriteBudget(std::uint64_t per_day, Instant now)
      : per_day_(per_day),
        at_once_(static_cast<double>(per_day) / 5),
        per_second_((static_cast<double>(per_day) - at_once_) / 86400),
        left_(at_once_),
        looked_(now) {}

  std::uint64_t per_day() const { return per_day_; }
  /// `written`: bytes since the start of the process, which never decreases. Returns the time until
  /// which nothing should be written; it has passed if there is budget left.
  Instant full_until(Instant now, std::uint64_t written) {
    left_ = std::min(at_once_, left_ + per_second_ * seconds(now - looked_)) -
            static_cast<double>(written - written_);
    looked_ = now;
    written_ = written;
    if (left_ >= 0) return now;
    return now + std::chrono::duration_cast<Duration>(
                     std::chrono::duration<double>(-left_ / per_second_));
  }

 private:
  std::uint64_t per_day_;
  double at_once_, per_second_, left_;  // bytes
  Instant looked_;
  std::uint64_t written_ = 0;
};

}  // namespace signet
