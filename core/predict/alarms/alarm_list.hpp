#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/input/stream.hpp"
#include "core/predict/predictor.hpp"

namespace signet {

/// An alarm of an anomaly model as a period: a table of periods with these times covers the rows
/// from its first anomalous one to its last.
struct AnomalyAlarm {
  WrittenTime from, to;
  double score = 0;  ///< the highest one
  std::vector<std::string> causes = {};
  std::string group = {};
  std::uint64_t rows = 0;  ///< that are anomalies
};

/// For a row of an alarm. Fails with Mismatch if its date is ambiguous, or if it has none and no
/// earlier row had one either.
Status check_alarm_time(const SamplePlace& place, bool has_seen_dates);

/// The end of a period whose last row has the time `last`. `interval_ms` is data.interval, or 0.
/// `has_fractions`: the log has times with fractions of a second.
WrittenTime end_after(const WrittenTime& last, std::int64_t interval_ms, bool has_fractions);

/// Collects the alarms of an anomaly model.
class AlarmList {
 public:
  /// `interval_ms` is data.interval, or 0.
  explicit AlarmList(std::int64_t interval_ms) : interval_ms_(interval_ms) {}

  /// Returns the alarms that have ended. Fails like check_alarm_time() at an anomaly.
  Result<std::vector<AnomalyAlarm>> add(const Predictions& answers,
                                        std::span<const SamplePlace> places);
  /// The alarms that last at the end of the data.
  std::vector<AnomalyAlarm> finish();

 private:
  void extend(const SamplePlace& place, double score, const AlarmState& state);
  void close(const std::string& group, std::vector<AnomalyAlarm>& ended);

  std::int64_t interval_ms_;
  std::map<std::string, AnomalyAlarm> open_;  // by group; `to` is the time of the last anomaly
  bool has_dates_ = false, has_fractions_ = false;
};

}  // namespace signet
