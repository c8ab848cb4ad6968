#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "coordinator/control/answers.hpp"
#include "coordinator/deployment/alarm_desk.hpp"
#include "core/base/time.hpp"

namespace signet {

/// Decides what the program of `notify` is told and when, as a state machine without I/O or clock.
/// It tells of each new alarm, each new problem of a job that needs action, and a job's recovery.
class Notices {
 public:
  /// What happens within this time gives one message.
  static constexpr Duration kGather = std::chrono::seconds(2);
  /// A problem must last so long, or be gone for so long, before it counts.
  static constexpr Duration kSettle = std::chrono::seconds(3);
  /// Further alarms are only counted.
  static constexpr std::size_t kLinesMax = 20;
  /// Further lines go into the next message. Services for phones take about 4 kB.
  static constexpr std::size_t kBytesMax = 3800;

  /// Fails with Malformed.
  static Result<Notices> read(std::string_view saved);
  /// What a restart needs: the lines that wait, and the problems that were told.
  std::string saved_text() const;
  /// True if that has changed since the last call.
  bool take_change() { return std::exchange(has_changed_, false); }

  void add_alarm(Instant now, const NewAlarm& alarm);
  /// Call it about every second with all jobs.
  void look_at(Instant now, std::span<const JobHealth> jobs);
  /// Also tries a failed delivery again at once.
  void add_trial();

  /// The text to deliver now, if there is one. One of the next two calls must follow.
  std::optional<std::string> take_message(Instant now);
  void delivered(Instant now);
  void failed(Instant now, std::string reason);

  bool is_waiting() const { return !lines_.empty() || further_alarms_ > 0; }
  /// Why the last delivery has failed; "" if it has not.
  const std::string& problem() const { return problem_; }

 private:
  struct Line {
    std::string key;  ///< a later line with the same key replaces it; "" for an alarm
    std::string text;
    bool is_sent = false;  ///< it is in the open delivery
  };
  /// A job, the word of a problem, and a board or "".
  using Trouble = std::tuple<std::string, std::string, std::string>;

  void add_line(Instant now, std::string key, std::string text);
  void look_at_job(Instant now, const JobHealth& job, std::map<Trouble, Instant>& changing);
  bool has_settled(Instant now, const Trouble& trouble, std::map<Trouble, Instant>& changing) const;

  std::vector<Line> lines_;
  std::uint64_t further_alarms_ = 0, sent_alarms_ = 0;
  std::set<Trouble> told_;
  std::map<Trouble, Instant> changing_;  // since when each differs from told_
  std::string problem_;
  Instant due_ = Instant::min();
  int failures_ = 0;
  bool is_sending_ = false, has_changed_ = false;
};

}  // namespace signet
