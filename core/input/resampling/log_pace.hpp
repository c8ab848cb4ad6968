#pragma once

#include <bitset>
#include <cstddef>
#include <cstdint>

namespace signet {

/// Tells from the last 20 steps whether a log has one row for each interval. Missing rows and a
/// few extra ones do not change that.
class LogPace {
 public:
  /// Unless `fills`, a slower log counts as regular, so that it is refused instead of stretched.
  LogPace(std::int64_t interval_ms, bool fills) : interval_ms_(interval_ms), fills_(fills) {}

  void add(std::int64_t step_ms);
  bool is_known() const { return steps_ >= 2; }
  bool is_regular() const { return is_regular_; }

 private:
  std::int64_t interval_ms_, last_step_ms_ = 0;
  bool fills_, is_regular_ = true;
  std::bitset<20> even_, shorter_;
  std::size_t steps_ = 0;
};

}  // namespace signet
