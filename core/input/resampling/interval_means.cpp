#include "core/input/resampling/interval_means.hpp"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <utility>

#include "core/input/row.hpp"

namespace signet {

SensorRhythm::Outlook& IntervalMeans::outlook_of(Sensor& sensor) const {
  if (sensor.outlook) return *sensor.outlook;
  const SensorRhythm& rhythm = sensor.rhythm;
  const bool is_state = rules_.holds_states;
  SensorRhythm::Outlook& outlook = sensor.outlook.emplace(
      is_state ? rhythm.regular_outlook(rules_.interval_ms) : rhythm.outlook(rules_.interval_ms));
  // An unavailable state has no value, except for the 0 of an inverter at night.
  if (is_state) outlook.recurs = outlook.fades && !sensor.is_available;
  if (rules_.hold_ms > 0 && !(is_state && outlook.recurs))
    outlook.until_ms = rhythm.last_ms() + rules_.hold_ms;
  outlook.fades = outlook.fades && !(rules_.has_states && sensor.is_available);
  if (!sensor.is_available && !outlook.recurs) outlook.until_ms = now_ms_;
  return outlook;
}

void IntervalMeans::integrate(Sensor& sensor, std::int64_t until_ms) const {
  if (std::isnan(sensor.rhythm.value())) return;
  std::int64_t value_until_ms = until_ms;
  if (rules_.hold_ms > 0 || !sensor.is_available || !sensor.rhythm.is_in_time(until_ms)) {
    const SensorRhythm::Outlook& outlook = outlook_of(sensor);
    until_ms = std::clamp(outlook.until_ms, now_ms_, until_ms);
    value_until_ms = outlook.fades ? std::clamp(outlook.due_ms, now_ms_, until_ms) : until_ms;
  }
  const double value = sensor.rhythm.value();
  sensor.sum += value * static_cast<double>(value_until_ms - now_ms_);
  sensor.covered_ms += until_ms - now_ms_;
  if (sensor.tied < 2) return;
  // Readings with equal times share one tick of the log's clock. Then the last of them holds.
  const auto tick_end_ms = std::clamp(sensor.rhythm.last_ms() + tick_ms_, now_ms_, value_until_ms);
  sensor.sum +=
      (sensor.tied_sum / sensor.tied - value) * static_cast<double>(tick_end_ms - now_ms_);
}

Status IntervalMeans::close(std::int64_t start_ms, const Visit& visit) {
  MeanRow row{.start = time_after(time_, start_ms - time_.latest_utc_ms(0)),
              .label = middle_label_,
              .readings = std::exchange(readings_, 0),
              .is_night = silence_ == Silence::Night};
  for (Sensor& sensor : sensors_) {
    const double sum = std::exchange(sensor.sum, 0);
    const std::int64_t covered_ms = std::exchange(sensor.covered_ms, 0);
    if (std::exchange(sensor.readings, 0) == 1 && !rules_.forecasts &&
        sensor.rhythm.reports_each(rules_.interval_ms)) {
      row.values.push_back(sensor.rhythm.value());
      row.label = label_;
    } else {
      row.values.push_back(2 * covered_ms >= rules_.interval_ms
                               ? static_cast<float>(sum / static_cast<double>(covered_ms))
                               : NAN);
    }
  }
  return visit(row);
}

std::int64_t IntervalMeans::start_of(std::int64_t ms) const {
  const std::int64_t length_ms = rules_.interval_ms;
  return ms - ((ms + time_.offset_ms) % length_ms + length_ms) % length_ms;
}

/// True after a long silence of all sensors, and for a wrong clock. At the end of summer time, the
/// readings of the repeated hour count as coming at once.
bool IntervalMeans::is_far(std::int64_t ms) const {
  constexpr std::int64_t kSilentIntervalsMax = 10'000;
  // A silence that ends all states gives no rows. An export may end with the states at its
  // download.
  const std::int64_t longest_ms =
      rules_.renews_states ? rules_.hold_ms : std::max(rules_.hold_ms, kMsPerHour * 24 * 31);
  const std::int64_t silence_ms =
      std::clamp(longest_ms, 5 * rules_.interval_ms, kSilentIntervalsMax * rules_.interval_ms);
  return ms < now_ms_ - kMsPerHour || ms > now_ms_ + silence_ms;
}

bool IntervalMeans::is_outage() const {
  if (rules_.hold_ms > 0 || silence_ == Silence::Usual) return false;
  if (silence_ == Silence::Outage || !rules_.forecasts) return true;
  return silence_ == Silence::Pause && !rests_;
}

void IntervalMeans::restart(std::int64_t ms) {
  std::ranges::fill(sensors_, Sensor());
  const std::int64_t of_states_ms = std::min(kMsPerHour, 60 * rules_.interval_ms);
  silences_ = LogSilences(std::max(5 * rules_.interval_ms, rules_.has_states ? of_states_ms : 0));
  now_ms_ = ms;
  readings_ = 0;
}

std::int64_t IntervalMeans::advance(const WrittenTime& time) {
  const std::int64_t ms = time.latest_utc_ms(0);
  if (!std::exchange(time_, time).has_date) restart(ms);
  tick_ms_ = std::gcd(tick_ms_, time.clock_ms);
  silence_ = silences_.until(ms);
  // A logger that runs in sessions pauses like a device that is switched off, but at any value.
  rests_ = silence_ != Silence::Usual &&
           ((rules_.has_states && !silences_.has_even_steps()) ||
            std::ranges::any_of(sensors_, &SensorRhythm::is_at_rest, &Sensor::rhythm));
  return ms;
}

Status IntervalMeans::close_until(const WrittenTime& time, const Visit& visit) {
  const std::int64_t ms = advance(time), length_ms = rules_.interval_ms;
  const bool restarts = is_far(ms);
  for (Sensor& sensor : sensors_)
    if (rules_.renews_states && sensor.is_available && outlook_of(sensor).until_ms >= now_ms_)
      outlook_of(sensor).until_ms = now_ms_ + rules_.hold_ms;
  // Values hold to the end of the interval in which an outage begins.
  const std::int64_t held_ms = is_outage() ? start_of(silences_.last_ms()) + length_ms : ms;
  while (now_ms_ < ms) {
    const std::int64_t start_ms = start_of(now_ms_), until_ms = std::min(ms, start_ms + length_ms);
    if (now_ms_ < held_ms)
      for (Sensor& sensor : sensors_) integrate(sensor, until_ms);
    if (2 * (now_ms_ - start_ms) <= length_ms) middle_label_ = label_;
    now_ms_ = until_ms;
    if (until_ms < start_ms + length_ms) break;
    if (auto closed = close(start_ms, visit); !closed) return closed;
    if (restarts || now_ms_ >= held_ms) now_ms_ = ms;
  }
  if (restarts) restart(ms);
  return {};
}

Status IntervalMeans::close_last(const Visit& visit) {
  const std::int64_t end_ms = start_of(now_ms_) + rules_.interval_ms;
  return close_until(time_after(time_, end_ms - time_.latest_utc_ms(0)), visit);
}

Status IntervalMeans::fill_until(const WrittenTime& time, const Visit& visit) {
  const std::int64_t ms = advance(time), length_ms = rules_.interval_ms;
  if (is_far(ms)) restart(ms);
  readings_ = 0;
  const bool fills = !is_outage();
  for (std::int64_t at = now_ms_ + length_ms; fills && 2 * (ms - at) > length_ms; at += length_ms) {
    for (Sensor& sensor : sensors_) {
      const SensorRhythm::Outlook& outlook = outlook_of(sensor);
      sensor.covered_ms =
          (outlook.recurs || rules_.hold_ms > 0) && ms <= outlook.until_ms ? length_ms : 0;
      sensor.sum =
          outlook.fades ? 0 : double{sensor.rhythm.value()} * static_cast<double>(length_ms);
    }
    if (auto closed = close(at, visit); !closed) return closed;
  }
  for (Sensor& sensor : sensors_) {
    sensor.sum = 0;
    sensor.covered_ms = 0;
  }
  now_ms_ = std::max(now_ms_, ms);
  return {};
}

bool IntervalMeans::add(std::span<const float> values, std::int32_t label) {
  label_ = label;
  bool reports = false, conflicts = false;
  const std::int64_t ms = time_.latest_utc_ms(0);
  for (std::size_t i = 0; i < values.size(); ++i) {
    if (std::isnan(values[i])) continue;
    Sensor& sensor = sensors_[i];
    sensor.outlook.reset();
    sensor.is_available = values[i] != kUnavailable;
    if (!sensor.is_available) continue;
    if (sensor.rhythm.last_ms() != ms) sensor.tied = sensor.tied_sum = 0;
    sensor.tied_sum += double{values[i]};
    conflicts = (++sensor.tied > 1 && values[i] != sensor.rhythm.value()) || conflicts;
    ++sensor.readings;
    sensor.rhythm.add(now_ms_, values[i]);
    reports = true;
  }
  readings_ += reports ? 1 : 0;
  if (reports) silences_.add(now_ms_, rests_);
  return conflicts;
}

void IntervalMeans::complete(std::span<float> values) {
  for (std::size_t i = 0; i < values.size(); ++i) {
    if (std::isfinite(values[i])) continue;
    const SensorRhythm::Outlook& outlook = outlook_of(sensors_[i]);
    values[i] = outlook.fades && now_ms_ <= outlook.until_ms ? 0 : NAN;
  }
}

}  // namespace signet
