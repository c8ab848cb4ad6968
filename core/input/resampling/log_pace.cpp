#include "core/input/resampling/log_pace.hpp"

#include <algorithm>
#include <cstdlib>
#include <span>

#include "core/input/row_intervals.hpp"

namespace signet {

/// The distance from the nearest positive multiple of the interval.
std::int64_t LogPace::delay_ms(std::int64_t step_ms) const {
  const std::int64_t rows = (step_ms + (interval_ms_ - 1) / 2) / interval_ms_;
  return step_ms - std::max<std::int64_t>(1, rows) * interval_ms_;
}

/// The delays of a timer's rows do not add up, unlike the steps of an uneven log.
bool LogPace::only_jitters() const {
  std::int64_t sum_ms = 0, low_ms = 0, high_ms = 0;
  std::size_t single = 0;
  for (const std::int64_t step_ms : std::span(steps_ms_).first(steps_)) {
    sum_ms += delay_ms(step_ms);
    low_ms = std::min(low_ms, sum_ms);
    high_ms = std::max(high_ms, sum_ms);
    single += 2 * step_ms <= 3 * interval_ms_ ? 1 : 0;
  }
  return 2 * (high_ms - low_ms) <= interval_ms_ && 2 * single >= steps_;
}

void LogPace::add(std::int64_t step_ms) {
  if (step_ms < 0) return;
  const auto is_like = [&](std::int64_t ms) {
    return !is_clearly_longer(step_ms, ms) && !is_clearly_longer(ms, step_ms);
  };
  const bool is_shorter = is_clearly_longer(interval_ms_, step_ms);
  const bool is_multiple = 10 * std::abs(delay_ms(step_ms)) <= interval_ms_;
  const bool is_slow = !fills_ && !is_shorter && (is_multiple || is_like(steps_ms_[0]));
  (even_ <<= 1).set(0, is_like(interval_ms_) || is_slow);
  (shorter_ <<= 1).set(0, is_shorter);
  (unsteady_ <<= 1).set(0, !is_multiple && 50 * std::abs(step_ms - steps_ms_[0]) > step_ms);
  std::shift_right(steps_ms_.begin(), steps_ms_.end(), 1);
  steps_ms_[0] = step_ms;
  steps_ = std::min(steps_ + 1, kSteps);
  if (steps_ < 2) return;
  const bool is_even = 2 * even_.count() >= steps_ && 3 * shorter_.count() <= steps_;
  // Jitter that is strong enough to end the passing through cannot begin it again.
  is_regular_ = is_regular_ ? is_even || only_jitters()
                            : 4 * even_.count() >= 3 * steps_ && 10 * unsteady_.count() <= steps_ &&
                                  10 * shorter_.count() <= steps_;
  is_known_ = is_known_ || is_even || !is_regular_ || steps_ == kSteps;
}

}  // namespace signet
