#include "core/input/resampling/sensor_rhythm.hpp"

#include <algorithm>
#include <cstdlib>
#include <span>
#include <utility>

#include "core/base/median.hpp"
#include "core/data/settings/spec.hpp"

namespace signet {

bool SensorRhythm::may_recur(std::int64_t gap_ms) {
  return gap_ms >= 3 * kMsPerHour && (gap_ms <= 21 * kMsPerHour || gap_ms >= kMsPerDay);
}

void SensorRhythm::add(std::int64_t ms, float value) {
  constexpr std::size_t kPausesMax = 64;
  value_ = value;
  low_ = std::min(low_, value);
  high_ = std::max(high_, value);
  const bool is_late = steps_ > 0 && !is_in_time(ms);
  const auto before = std::exchange(last_ms_, ms);
  if (!before) since_ms_ = ms;
  if (!before || ms == *before) return;
  const Pause step{*before, ms - *before};
  if (is_late && may_recur(step.length_ms)) gaps_.push_back(step);
  if (is_late && step.length_ms > 3 * usual_ms_) pauses_.push_back(step);
  steps_ms_.at(steps_++ % steps_ms_.size()) = step.length_ms;
  if (!is_late && steps_ > steps_ms_.size() && steps_ % steps_ms_.size() != 0) return;
  const auto steps = std::span(steps_ms_).first(std::min(steps_, steps_ms_.size()));
  // A value that most steps have is their median, as it is in most logs.
  if (2 * std::ranges::count(steps, usual_ms_) <= std::ssize(steps))
    usual_ms_ = median_of(std::vector(steps.begin(), steps.end()), Middle::Lower);
  const std::int64_t oldest_ms = ms - 15 * kMsPerDay;
  since_ms_ = std::max(
      {since_ms_, oldest_ms, pauses_.size() > kPausesMax ? pauses_[1].from_ms : since_ms_});
  std::erase_if(pauses_, [&](const Pause& pause) { return pause.from_ms < since_ms_; });
  std::erase_if(gaps_, [&](const Pause& gap) { return gap.from_ms < oldest_ms; });
}

bool SensorRhythm::reports_each(std::int64_t step_ms) const {
  const std::size_t count = std::min(steps_, steps_ms_.size());
  const auto even =
      std::count_if(steps_ms_.begin(), steps_ms_.begin() + count,
                    [&](std::int64_t ms) { return 2 * std::abs(ms - step_ms) <= step_ms; });
  return 4 * static_cast<std::size_t>(even) >= 3 * count;
}

/// A sensor is regular if most of its last steps are alike, and its pauses are few or short. The
/// longest pause may be an outage.
bool SensorRhythm::reports_changes() const {
  if (steps_ < steps_ms_.size() / 2 || !reports_each(usual_ms_)) return true;
  std::int64_t sum_ms = 0, longest_ms = 0;
  for (const Pause& pause : pauses_) {
    sum_ms += pause.length_ms;
    longest_ms = std::max(longest_ms, pause.length_ms);
  }
  return pauses_.size() >= 3 &&
         4 * (sum_ms - longest_ms) > 3 * (last_ms() - since_ms_ - longest_ms);
}

SensorRhythm::Outlook SensorRhythm::regular_outlook(std::int64_t least_ms) const {
  const Outlook plain{last_ms() + usual_ms_, last_ms() + std::max(5 * usual_ms_, least_ms)};
  Outlook outlook = plain;
  int matches = 0;
  bool is_long = false;
  for (const Pause& gap : gaps_)
    for (const std::int64_t days : {1, 2, 7, 14}) {
      if (std::abs(last_ms() - gap.from_ms - days * kMsPerDay) > 2 * kMsPerHour ||
          gap.length_ms >= (days < 7 ? 1 : 7) * kMsPerDay)
        continue;
      outlook.until_ms = std::max(outlook.until_ms, last_ms() + gap.length_ms * 3 / 2);
      outlook.recurs = true;
      ++matches;
      is_long = is_long || gap.length_ms >= kMsPerDay;
      outlook.fades = gap.length_ms < kMsPerDay && (is_at_rest() || (low_ == 0 && high_ == 0));
    }
  // Two short outages often begin at the same hour by chance. A young log has had only one night.
  return matches == 1 && !is_long && last_ms() - since_ms_ > 3 * kMsPerDay ? plain : outlook;
}

SensorRhythm::Outlook SensorRhythm::outlook(std::int64_t least_ms) const {
  Outlook outlook = regular_outlook(least_ms);
  if (reports_changes()) {
    outlook.until_ms = kForEver;
    outlook.fades = false;
  }
  return outlook;
}

}  // namespace signet
