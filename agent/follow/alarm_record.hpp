#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "agent/follow/alarm_journal.hpp"
#include "agent/follow/file_state.hpp"
#include "core/base/rate_limit.hpp"
#include "core/platform/files/process_lock.hpp"
#include "core/predict/alarms/fault_alarms.hpp"
#include "core/predict/predict.hpp"

namespace signet {

/// Keeps the alarms of a prediction service in their file; see alarm_file.hpp. It does so only for
/// a model that an agent has put into use, not for a private job, and not for a pipe, whose rows
/// may be old. Of two services with one model, the first keeps the file.
class AlarmRecord {
 public:
  using Warn = std::function<void(const std::string&)>;

  /// The references must outlive the object.
  AlarmRecord(const PredictOptions& options, const DataFiles& files, Warn warn)
      : options_(options), files_(files), warn_(std::move(warn)) {}

  /// Ends the open alarms, and saves. Call it before the card of use() is destroyed.
  void end();
  void use(const ModelCard& card);
  bool is_active() const { return journal_.has_value(); }

  /// Takes the answers for new rows. In a log without dates, their time is `arrival`.
  void add(const Predictions& answers, std::vector<SamplePlace> places, const WrittenTime& arrival);
  /// Call it about every second.
  void save(Instant now, bool has_outage);

 private:
  void open();
  void take(const std::vector<AnomalyAlarm>& anomalies, const std::vector<FaultAlarm>& faults,
            bool are_open);
  void take_open_runs();
  void read_periods();
  void write();

  const PredictOptions& options_;
  const DataFiles& files_;
  Warn warn_;
  const ModelCard* card_ = nullptr;  // null unless its alarms are to be kept
  std::string path_;
  std::optional<ProcessLock> lock_;
  std::optional<AlarmJournal> journal_;  // none without the lock
  std::optional<AlarmList> anomalies_;
  std::optional<FaultAlarms> faults_;
  bool has_dates_ = false, has_new_rows_ = false, has_failed_ = false;
  std::vector<Mark> periods_;  // of the table beside the log
  std::optional<FileState> table_state_;
  RateLimit writes_{4, std::chrono::minutes(1)}, growth_writes_{4, std::chrono::minutes(10)};
  Instant next_look_ = Instant::min(), next_runs_ = Instant::min();
};

}  // namespace signet
