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

/// An alarm as a period: a table of periods with these times covers the rows from its first
/// anomalous one to its last.
struct Alarm {
  WrittenTime from, to;
  double score = 0;  ///< the highest one
  std::vector<std::string> causes = {};
  std::string group = {};
};

/// Collects the alarms of a stream of answers.
class AlarmList {
 public:
  /// `interval_ms` is data.interval, or 0.
  explicit AlarmList(std::int64_t interval_ms) : interval_ms_(interval_ms) {}

  /// Returns the alarms that have ended. Fails with Mismatch at an anomaly whose date is ambiguous,
  /// or that has no date while no earlier sample had one.
  Result<std::vector<Alarm>> add(const Predictions& answers, std::span<const SamplePlace> places);
  /// The alarms that last at the end of the data.
  std::vector<Alarm> finish();

 private:
  void extend(const SamplePlace& place, double score, const AlarmState& state);
  void close(const std::string& group, std::vector<Alarm>& ended);

  std::int64_t interval_ms_;
  std::map<std::string, Alarm> open_;  // by group; `to` is the time of the last anomaly
  bool has_dates_ = false, has_fractions_ = false;
};

}  // namespace signet
