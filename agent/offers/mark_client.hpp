#pragma once

#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "core/job/job.hpp"
#include "core/wire/model_messages.hpp"

namespace signet {

/// The board's side of marks, as a state machine without I/O or clock. It decides when they are
/// checked, what the report says of them, and which ones go back to the coordinator.
class MarkClient {
 public:
  /// The work of settle_marks().
  struct Check {
    std::vector<Mark> marks, received;
    std::optional<Job> job;
  };

  /// `saved` has the oldest mark first.
  explicit MarkClient(std::vector<Mark> saved) { checked(std::move(saved), std::nullopt); }

  void connected();
  void take_offers(const ModelOffers& offers);
  /// Call it when a run of the job is about to read the log.
  void prepare(const Job& job);

  /// None while another check is open, or if there is nothing to check.
  std::optional<Check> take_check();
  /// Ends the open check. `newest_row` is for the report.
  void checked(std::vector<Mark> marks, std::optional<LogTime> newest_row);
  /// The part of the marks that the coordinator has asked for, if it was not sent yet.
  std::optional<BoardMarks> take_wanted_marks();

  const std::vector<Mark>& marks() const { return marks_; }
  const MarkReport& report() const { return report_; }
  /// True while marks are on their way or being checked, so that a run should not read the log yet.
  bool is_settling() const { return is_checking_ || job_ || awaits_marks(); }

 private:
  bool awaits_marks() const { return coordinator_until_ > report_.until; }

  std::vector<Mark> marks_, received_;  // the oldest first
  MarkReport report_;
  std::uint64_t coordinator_until_ = 0;
  std::optional<Job> job_;  // for the next check
  bool is_checking_ = false;
  std::optional<std::uint64_t> wanted_after_;
  std::optional<BoardMarks> sent_;  // the last part on this connection, without its marks
};

}  // namespace signet
