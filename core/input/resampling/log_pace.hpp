#pragma once

#include <array>
#include <bitset>
#include <cstddef>
#include <cstdint>

namespace signet {

/// Tells from the last 20 steps whether a log has one row for each interval. Missing rows, a few
/// extra ones and delays of up to half an interval do not change that.
class LogPace {
 public:
  /// Unless `fills`, a slower log counts as regular, so that it is refused instead of stretched.
  LogPace(std::int64_t interval_ms, bool fills) : interval_ms_(interval_ms), fills_(fills) {}

  void add(std::int64_t step_ms);
  bool is_known() const { return is_known_; }
  bool is_regular() const { return is_regular_; }

 private:
  static constexpr std::size_t kSteps = 20;

  std::int64_t delay_ms(std::int64_t step_ms) const;
  bool only_jitters() const;

  std::int64_t interval_ms_;
  bool fills_, is_regular_ = true, is_known_ = false;
  std::array<std::int64_t, kSteps> steps_ms_{};  // the newest comes first
  std::bitset<kSteps> even_, shorter_, unsteady_;
  std::size_t steps_ = 0;
};

}  // namespace signet
