#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <vector>

#include "core/base/result.hpp"
#include "core/input/resampling/sensor_rhythm.hpp"
#include "core/input/table/written_time.hpp"

namespace signet {

/// Turns the readings of one series into means over time. Intervals begin at multiples of their
/// length on the log's clock, and only a later reading closes one.
class IntervalMeans {
 public:
  /// Takes a row: the start of its interval, and a value or NaN for each sensor.
  using Visit = std::function<Status(const WrittenTime& time, std::span<const float> values)>;

  /// With `hold_ms` above 0, each reading holds for that long. `has_states`: sensors report when
  /// they change, so that one only rests at 0 if it says so or is unavailable.
  IntervalMeans(std::size_t sensors, std::int64_t interval_ms, std::int64_t hold_ms,
                bool has_states)
      : sensors_(sensors), interval_ms_(interval_ms), hold_ms_(hold_ms), has_states_(has_states) {}

  /// Visits the intervals that end up to `time`, if a sensor has a value for half of them. Fails
  /// like `visit`.
  Status close_until(const WrittenTime& time, const Visit& visit);
  /// In its place for a regular log: visits the rows that are missing before `time`, if their gap
  /// recurs.
  Status fill_until(const WrittenTime& time, const Visit& visit);
  /// Follows either call. NaN is a sensor that has not reported; see also kUnavailable.
  void add(std::span<const float> values);
  /// For the row of a regular log that was added last: a missing value becomes 0 while its sensor
  /// rests, and else NaN.
  void complete(std::span<float> values);

 private:
  struct Sensor {
    SensorRhythm rhythm;
    std::optional<SensorRhythm::Outlook> outlook;  ///< computed when a reading is late
    bool is_available = true;
    double sum = 0;
    std::int64_t covered_ms = 0;
  };

  const SensorRhythm::Outlook& outlook_of(Sensor& sensor) const;
  void integrate(Sensor& sensor, std::int64_t until_ms) const;
  Status close(const WrittenTime& start, const Visit& visit);
  bool is_far(std::int64_t ms) const;
  void restart(std::int64_t ms);

  std::vector<Sensor> sensors_;
  std::int64_t interval_ms_, hold_ms_;
  bool has_states_, has_begun_ = false;
  std::int64_t now_ms_ = 0;
};

}  // namespace signet
