#include "agent/follow/replay.hpp"

#include <algorithm>

#include "core/wire/model_messages.hpp"

namespace signet {

void Replay::add_sample(std::optional<std::int64_t> ms) {
  ++samples_;
  if (!ms) return;
  if (ms == scored_ms_) scored_sample_ = samples_;
  if (last_ms_ && *ms != *last_ms_) ++(*ms > *last_ms_ ? rises_ : falls_);
  last_ms_ = ms;
  latest_ms_ = std::max(latest_ms_, ms);
}

bool Replay::is_new(std::uint64_t sample, std::int64_t ms) const {
  if (sample > samples_) return true;
  if (scored_sample_ && !is_reversed()) return sample > *scored_sample_;
  return scored_ms_ && ms > *scored_ms_;
}

bool Replay::is_of_last_week(const Alarm& alarm) const {
  const std::int64_t age_ms = newest_ms().value_or(0) - alarm.last_ms;
  return age_ms >= 0 && age_ms < kAlarmDays * kMsPerDay;
}

}  // namespace signet
