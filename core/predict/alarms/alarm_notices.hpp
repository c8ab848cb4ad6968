#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "core/input/stream.hpp"
#include "core/predict/predictor.hpp"

namespace signet {

/// The start or the end of an alarm, with what is known of it by then.
struct AlarmNotice {
  bool is_start = false;
  WrittenTime from, to;  ///< a period with these times covers its rows so far
  std::uint64_t rows = 0;
  std::string group = {};
  std::string fault = {};  ///< "" for an anomaly
  double score = 0;        ///< the highest one of an anomaly
  std::vector<std::string> causes = {};
};

/// Makes few alerts of the answers of a model of anomalies or faults, while the rows arrive.
///
/// An alarm starts at its third row; for a fault, the three must be successive. It ends after
/// Alarms::kQuietSamples other answers or with its series, and a fault also after ten minutes of
/// the log. A model that names only some rows of a fault thus gives one alert. Once fifty have
/// started on a day of the log, none ends on that day, which bounds the traffic of a broken model.
class AlarmNotices {
 public:
  static constexpr std::uint64_t kRowsMin = 3;
  static constexpr std::int64_t kQuietMs = 600'000;
  static constexpr std::size_t kStartsPerDayMax = 50;

  /// All `places` must have a date. The model may change between calls. If an alarm ends while
  /// another fault of its group lasts, the start of that one is repeated, so that a group's last
  /// notice is its state.
  std::vector<AlarmNotice> add(const ModelCard& card, const Predictions& answers,
                               std::span<const SamplePlace> places);
  /// True if an alarm of the group has started, or may do so with the next rows.
  bool is_open(const std::string& group) const { return open_.contains(group); }

 private:
  struct Alarm {
    AlarmNotice notice;     ///< its `to` is the time of its newest row
    std::size_t quiet = 0;  ///< samples since that row
    bool has_started = false;
  };
  using OfGroup = std::vector<Alarm>;

  bool is_over(const Alarm& alarm, const SamplePlace& place) const;
  Alarm& extend(OfGroup& alarms, const std::string& fault, const SamplePlace& place);
  void tell(const Alarm& alarm, bool is_start);
  void end_quiet(OfGroup& alarms, const SamplePlace& place);

  std::map<std::string, OfGroup> open_;  // by group, one for each fault
  std::vector<AlarmNotice> notices_;
  std::int64_t interval_ms_ = 0;  // data.interval
  std::size_t step_ = 1;          // the rows of a sample
  std::int32_t day_ = 0;
  std::size_t starts_ = 0;  // on that day
  bool has_fractions_ = false;
};

}  // namespace signet
