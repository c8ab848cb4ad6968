#include "agent/session/idle_pace.hpp"

#include <algorithm>
#include <utility>

#include "core/base/far_timers.hpp"

namespace signet {

Duration IdlePace::interval() const {
  if (!is_far_) return kNear;
  return std::max(kNear, std::min(allowed_, kFarHeartbeat / (1U << halvings_)));
}

void IdlePace::begin(Instant now, Duration allowed) {
  allowed_ = allowed;
  spoken_ = now;
  may_fail_until_ = Instant::min();
  if (now < std::exchange(blames_nat_until_, Instant::min()) && interval() > kNear) ++halvings_;
}

Duration IdlePace::speak(Instant now) {
  if (now - std::exchange(spoken_, now) >= interval()) may_fail_until_ = now + kTcpGivesUp;
  return interval();
}

std::uint16_t IdlePace::quiet_s() const {
  return static_cast<std::uint16_t>(std::chrono::ceil<std::chrono::seconds>(interval()).count());
}

void IdlePace::lose_connection(Instant now) {
  // A coordinator that answers later was away.
  if (now < std::exchange(may_fail_until_, Instant::min())) blames_nat_until_ = now + kAttemptMax;
}

}  // namespace signet
