// Compares alarms with the truth. An *event* is a stretch of a group's samples that have one fault.
// Samples without a label only continue alarms and events.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/predict/alarms/alarm_finder.hpp"
#include "core/predict/evaluation/true_faults.hpp"

namespace signet {

struct CountedEvent {
  std::string group, fault;
  WrittenTime first, last;  ///< of its samples
  /// Until an alarm had started that has one of its samples; none if it is missed. The alarm may
  /// name another fault.
  std::optional<std::int64_t> delay_ms = {};
};

struct CountedAlarm {
  /// An alarm is false if it has flagged normal samples, and none of a fault.
  enum class Verdict { True, False, Unknown };

  Alarm alarm;
  Verdict verdict = Verdict::Unknown;
};

struct AlarmCounts {
  bool has_labels = false;  ///< otherwise all samples count as normal
  bool has_dates = false;   ///< otherwise the times only stand for the order of the samples
  std::uint64_t normal_samples = 0, normal_above = 0;  ///< and those that are flagged
  std::uint64_t faulty_samples = 0, faulty_above = 0;
  std::uint64_t answered_samples = 0;  ///< with those that have no label
  /// The chance that a faulty sample scores higher than a normal one; none without both kinds.
  std::optional<double> auc = {};
  std::uint64_t alarms = 0, false_alarms = 0;  ///< without those of unknown verdict
  std::uint64_t events = 0, events_found = 0;
  double months = 0;  ///< that the samples cover, without gaps of over a week
  std::vector<CountedAlarm> alarm_list = {};
  std::vector<CountedEvent> event_list = {};
  std::vector<std::string> remarks = {};  ///< about a table of periods

  /// Adds those of another board. Its AUC and remarks are lost.
  void add(const AlarmCounts& other);
  std::optional<double> false_alarms_a_month() const;
  /// That of the events that were found.
  std::optional<std::int64_t> median_delay_ms() const;
};

/// Counts for one log and one threshold, without I/O.
class AlarmTally {
 public:
  /// With Rule::Calm, it treats the samples as a board's watcher does. `card` must outlive it.
  AlarmTally(const ModelCard& card, AlarmFinder::Rule rule);

  /// Takes the next sample of the log. One that is not `counted` only prepares for later ones, and
  /// an event that begins with it is not counted either. Returns false if it gets no answer.
  bool add(const Predictions& answers, std::size_t sample, const SamplePlace& place,
           const Truth& truth, bool is_counted);
  AlarmCounts finish() &&;

 private:
  static constexpr std::size_t kNoEvent = SIZE_MAX;

  struct Group {
    std::uint32_t key = 0;
    std::optional<std::string> fault = {};  ///< of the event that lasts
    std::size_t event = kNoEvent;           ///< its place in the list
    std::optional<std::int64_t> last_ms = {};
    std::int64_t covered_ms = 0;
  };
  struct Flagged {
    std::uint64_t number;  ///< among the finder's samples
    std::int64_t ms;
    std::uint32_t group_key;
    bool is_counted, is_normal, is_fault;
    std::size_t event;
  };

  const SamplePlace& with_date(const SamplePlace& place);
  void follow_event(Group& group, const SamplePlace& place, const Truth& truth, bool is_counted);
  void judge(Alarm alarm);

  AlarmFinder::Rule rule_;
  std::optional<std::int32_t> normal_;
  AlarmFinder finder_;
  std::map<std::string, Group> groups_;
  std::vector<Flagged> flagged_;
  std::uint64_t samples_ = 0;           // that the finder has got
  WrittenTime time_{.has_date = true};  // of the last sample
  SamplePlace dated_;
  AlarmCounts counts_;
};

}  // namespace signet
