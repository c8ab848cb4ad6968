// Compares the readings of an alarm with those that its machine usually has. A column's *usual*
// value is its level in the recent samples without a finding, so that neither the fleet's other
// machines nor rests nor seasons turn "low" into "high".
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "core/base/alarm_cause.hpp"
#include "core/predict/readings.hpp"

namespace signet {

/// The newest of some samples' readings, in memory that grows only up to a limit.
class ReadingRing {
 public:
  explicit ReadingRing(std::size_t samples_max) : samples_max_(samples_max) {}

  /// Readings of another number replace all earlier ones.
  void add(std::span<const float> readings);
  /// The oldest first.
  std::vector<float> column(std::size_t index) const;

 private:
  std::size_t samples_max_, width_ = 0, next_ = 0;
  std::vector<float> values_;
};

/// What a group has shown outside its alarms.
class UsualReadings {
 public:
  void add(std::span<const float> readings);
  const ReadingRing& last() const { return last_; }
  /// NaN if the column has had no value.
  float usual(std::size_t column) const;

 private:
  /// Together these cover three days of minutes.
  static constexpr std::size_t kKept = 256, kStride = 17;

  ReadingRing last_{AlarmCurve::kSidePoints}, thinned_{kKept};
  std::uint64_t samples_ = 0;
};

/// The readings of one alarm, as means of a few equal parts.
class AlarmReadings {
 public:
  explicit AlarmReadings(const UsualReadings& before) : before_(before.last()) {}

  void add(std::span<const float> readings);
  /// An anomaly has the columns that its score `blames`. A fault has those that are furthest from
  /// their usual values, by the deviations of the model's inputs.
  std::vector<AlarmCause> causes(const ModelCard& card, std::span<const ReadingColumn> columns,
                                 const UsualReadings& group,
                                 std::span<const std::string> blames) const;

 private:
  struct Mean {
    double sum = 0;
    std::uint64_t count = 0;

    void add(const Mean& other);
    float value() const;
  };

  float mean_of(std::size_t column) const;
  AlarmCurve curve_of(const ReadingColumn& column, std::size_t index, float usual) const;

  ReadingRing before_;
  std::vector<Mean> parts_;  // [parts, width_]
  std::size_t width_ = 0;
  std::uint64_t samples_ = 0, part_samples_ = 1;
};

}  // namespace signet
