#pragma once

#include <chrono>
#include <cstdint>

#include "core/base/time.hpp"

namespace signet {

/// The interval of an idle agent's heartbeats, as a state machine without I/O or clock.
///
/// A far board (core/base/far_timers.hpp) is as quiet as its coordinator allows. If a heartbeat
/// ends the connection although the coordinator is there, a NAT has forgotten the connection, and
/// the interval is halved.
class IdlePace {
 public:
  /// The interval of a near board, and the shortest one of a far board.
  static constexpr Duration kNear = std::chrono::seconds(28);

  explicit IdlePace(bool is_far) : is_far_(is_far) {}

  bool is_far() const { return is_far_; }
  void set_far(bool is_far) { is_far_ = is_far; }
  Duration interval() const;
  /// The interval for Heartbeat::quiet_s.
  std::uint16_t quiet_s() const;

  /// The coordinator has nothing to do for this board, and allows a silence of `allowed`.
  void begin(Instant now, Duration allowed);
  /// A heartbeat or a hello is sent. Returns interval().
  Duration speak(Instant now);
  void lose_connection(Instant now);

 private:
  bool is_far_;
  Duration allowed_{};
  unsigned halvings_ = 0;
  Instant spoken_{};
  Instant may_fail_until_ = Instant::min();  // of a message after a long silence
  Instant blames_nat_until_ = Instant::min();
};

}  // namespace signet
