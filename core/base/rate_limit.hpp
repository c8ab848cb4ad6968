#pragma once

#include <algorithm>

#include "core/base/time.hpp"

namespace signet {

/// Allows `burst` events at once, and earns one more in each `interval`.
class RateLimit {
 public:
  constexpr RateLimit(int burst, Duration interval) : burst_(burst), interval_(interval) {}

  /// True if an event is allowed, and `reserve` further ones would be.
  bool allows(Instant now, int reserve = 0) const {
    return full_at_ <= now + (burst_ - 1 - reserve) * interval_;
  }
  /// The time until allows() is true.
  Duration wait(Instant now, int reserve = 0) const {
    if (allows(now, reserve)) return Duration::zero();
    return full_at_ - now - (burst_ - 1 - reserve) * interval_;
  }
  /// Counts an event, even one that was not allowed.
  void spend(Instant now) {
    full_at_ = std::min(std::max(full_at_, now) + interval_, now + burst_ * interval_);
  }

 private:
  int burst_;
  Duration interval_;
  Instant full_at_ = Instant::min();
};

}  // namespace signet
