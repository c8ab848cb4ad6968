#include "core/input/resampling/interval_means.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/input/row.hpp"

namespace signet {

const SensorRhythm::Outlook& IntervalMeans::outlook_of(Sensor& sensor) const {
  if (sensor.outlook) return *sensor.outlook;
  SensorRhythm::Outlook& outlook = sensor.outlook.emplace(sensor.rhythm.outlook(interval_ms_));
  if (hold_ms_ > 0) outlook.until_ms = sensor.rhythm.last_ms() + hold_ms_;
  outlook.fades = outlook.fades && !(has_states_ && sensor.is_available);
  if (!sensor.is_available && !outlook.recurs) outlook.until_ms = now_ms_;
  return outlook;
}

void IntervalMeans::integrate(Sensor& sensor, std::int64_t until_ms) const {
  if (std::isnan(sensor.rhythm.value())) return;
  std::int64_t value_until_ms = until_ms;
  if (hold_ms_ > 0 || !sensor.is_available || !sensor.rhythm.is_in_time(until_ms)) {
    const SensorRhythm::Outlook& outlook = outlook_of(sensor);
    until_ms = std::clamp(outlook.until_ms, now_ms_, until_ms);
    value_until_ms = outlook.fades ? std::clamp(outlook.due_ms, now_ms_, until_ms) : until_ms;
  }
  sensor.sum += double{sensor.rhythm.value()} * static_cast<double>(value_until_ms - now_ms_);
  sensor.covered_ms += until_ms - now_ms_;
}

Status IntervalMeans::close(const WrittenTime& start, const Visit& visit) {
  std::vector<float> means;
  for (Sensor& sensor : sensors_) {
    const double sum = std::exchange(sensor.sum, 0);
    const std::int64_t covered_ms = std::exchange(sensor.covered_ms, 0);
    means.push_back(2 * covered_ms >= interval_ms_
                        ? static_cast<float>(sum / static_cast<double>(covered_ms))
                        : NAN);
  }
  return std::ranges::all_of(means, [](float mean) { return std::isnan(mean); })
             ? Status()
             : visit(start, means);
}

/// True after a long silence of all sensors, and for a wrong clock. At the end of summer time, the
/// readings of the repeated hour count as coming at once.
bool IntervalMeans::is_far(std::int64_t ms) const {
  constexpr std::int64_t kHour = 3'600'000, kSilentIntervalsMax = 10'000;
  const std::int64_t silence_ms = std::clamp(std::max(hold_ms_, kHour * 24 * 31), 5 * interval_ms_,
                                             kSilentIntervalsMax * interval_ms_);
  return ms < now_ms_ - kHour || ms > now_ms_ + silence_ms;
}

void IntervalMeans::restart(std::int64_t ms) {
  std::ranges::fill(sensors_, Sensor());
  now_ms_ = ms;
  has_begun_ = true;
}

Status IntervalMeans::close_until(const WrittenTime& time, const Visit& visit) {
  const std::int64_t ms = time.latest_utc_ms(0);
  if (!has_begun_) restart(ms);
  const bool restarts = is_far(ms);
  while (now_ms_ < ms) {
    const std::int64_t start_ms =
        now_ms_ - ((now_ms_ + time.offset_ms) % interval_ms_ + interval_ms_) % interval_ms_;
    const std::int64_t until_ms = std::min(ms, start_ms + interval_ms_);
    for (Sensor& sensor : sensors_) integrate(sensor, until_ms);
    now_ms_ = until_ms;
    if (until_ms < start_ms + interval_ms_) break;
    if (auto closed = close(time_after(time, start_ms - ms), visit); !closed) return closed;
    if (restarts) break;
  }
  if (restarts) restart(ms);
  return {};
}

Status IntervalMeans::fill_until(const WrittenTime& time, const Visit& visit) {
  const std::int64_t ms = time.latest_utc_ms(0);
  if (!has_begun_ || is_far(ms)) restart(ms);
  for (std::int64_t at = now_ms_ + interval_ms_; 2 * (ms - at) > interval_ms_; at += interval_ms_) {
    for (Sensor& sensor : sensors_) {
      const SensorRhythm::Outlook& outlook = outlook_of(sensor);
      sensor.covered_ms =
          (outlook.recurs || hold_ms_ > 0) && ms <= outlook.until_ms ? interval_ms_ : 0;
      sensor.sum =
          outlook.fades ? 0 : double{sensor.rhythm.value()} * static_cast<double>(interval_ms_);
    }
    if (auto closed = close(time_after(time, at - ms), visit); !closed) return closed;
  }
  for (Sensor& sensor : sensors_) {
    sensor.sum = 0;
    sensor.covered_ms = 0;
  }
  now_ms_ = std::max(now_ms_, ms);
  return {};
}

void IntervalMeans::add(std::span<const float> values) {
  for (std::size_t i = 0; i < values.size(); ++i) {
    if (std::isnan(values[i])) continue;
    Sensor& sensor = sensors_[i];
    sensor.outlook.reset();
    sensor.is_available = values[i] != kUnavailable;
    if (sensor.is_available) sensor.rhythm.add(now_ms_, values[i]);
  }
}

void IntervalMeans::complete(std::span<float> values) {
  for (std::size_t i = 0; i < values.size(); ++i) {
    if (std::isfinite(values[i])) continue;
    const SensorRhythm::Outlook& outlook = outlook_of(sensors_[i]);
    values[i] = outlook.fades && now_ms_ <= outlook.until_ms ? 0 : NAN;
  }
}

}  // namespace signet
