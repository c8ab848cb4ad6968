#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "coordinator/deployment/mark_book.hpp"
#include "core/wire/model_messages.hpp"

namespace signet {

/// See BoardModel.
struct JobWatch {
  AlarmWatch state = AlarmWatch::None;
  std::uint8_t log = 0;

  bool operator==(const JobWatch&) const = default;
};

/// The unanswered alarms of one job that have the same alarm_kind().
struct UnansweredAlarms {
  std::string kind;
  std::uint32_t count = 0, days = 0;  ///< of the log that have one of them
  std::uint32_t newest_s = 0;         ///< BoardAlarm::seen_s

  bool operator==(const UnansweredAlarms&) const = default;
};

/// What the coordinator knows of one board's alarms and marks.
struct AlarmBook {
  SavedAlarmNumbers until = {};
  std::map<std::string, JobWatch> watches = {};  ///< of the jobs that have alarms
  /// A BoardAlarms as bytes, which need a quarter of the memory; empty if there are none. Their
  /// `seen_s` is by the coordinator's clock.
  Bytes packed = {};
  MarkBook marks = {};
  // These are not saved:
  /// By job. AlarmDesk counts them, so that no view needs to.
  std::map<std::string, std::vector<UnansweredAlarms>> unanswered = {};
  std::int64_t starts_late_until = 0, ends_late_until = 0;  ///< see BoardAlarms::starts_wait_s
  std::string damaged_file = {};  ///< an earlier file of this book, until the owner deletes it

  std::vector<AlarmsOfJob> alarms() const;
  void set_alarms(std::vector<AlarmsOfJob> jobs);
  /// See BoardModel::log.
  std::uint8_t log_of(const std::string& job) const;
  bool operator==(const AlarmBook&) const = default;
};

/// By the name of the board. A book never changes, so that other threads can read a copy.
using AlarmBooks = std::map<std::string, std::shared_ptr<const AlarmBook>>;

/// Adds the job if it is missing.
AlarmsOfJob& job_named(std::vector<AlarmsOfJob>& jobs, const std::string& name);

/// The file of a book: the length of a ModelOffers in four bytes, that message with the board's
/// name and its marks, and a BoardAlarms.
Bytes encode_book(const std::string& board, const AlarmBook& book);
/// Fails with Malformed.
Result<std::pair<std::string, AlarmBook>> decode_book(ByteView file);

}  // namespace signet
