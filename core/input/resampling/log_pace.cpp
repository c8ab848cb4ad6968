#include "core/input/resampling/log_pace.hpp"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "core/data/summary.hpp"
#include "core/input/row_intervals.hpp"

namespace signet {

void LogPace::add(std::int64_t step_ms) {
  if (step_ms <= 0) return;
  const auto is_like = [&](std::int64_t ms) {
    return !is_clearly_longer(step_ms, ms) && !is_clearly_longer(ms, step_ms);
  };
  const bool is_shorter = is_clearly_longer(interval_ms_, step_ms);
  const bool is_multiple =
      10 * std::abs((step_ms + interval_ms_ / 2) % interval_ms_ - interval_ms_ / 2) <= interval_ms_;
  const bool repeats = is_like(std::exchange(last_step_ms_, step_ms));
  (even_ <<= 1)
      .set(0, is_like(interval_ms_) || (!fills_ && !is_shorter && (is_multiple || repeats)));
  (shorter_ <<= 1).set(0, is_shorter);
  steps_ = std::min(steps_ + 1, even_.size());
  if (!is_known()) return;
  // The limits differ, so that a log near one of them does not switch with each row.
  is_regular_ = is_regular_ ? 2 * even_.count() >= steps_ && 3 * shorter_.count() <= steps_
                            : 4 * even_.count() >= 3 * steps_ && 10 * shorter_.count() <= steps_;
}

}  // namespace signet
