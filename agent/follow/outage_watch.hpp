#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>

#include "core/base/time.hpp"

namespace signet {

/// Why a followed log gives no predictions.
enum class Outage { None, UnusableRows, UnreadableRows, NoNewRows };

/// Notices that a followed log no longer gives predictions. It reads no clock.
class OutageWatch {
 public:
  /// The rests of so many days count.
  static constexpr std::int64_t kRestDays = 35;

  /// `rows_per_sample` rows in succession may give no sample, even if all is well.
  void begin(Instant now, std::size_t rows_per_sample);
  /// Lets the log pause for half as long again as it has on three days of its last five weeks, so
  /// that a logger may rest at night or at weekends.
  void allow_rests() { allows_rests_ = true; }

  /// A sample, also an old one, whose row has the time `ms`.
  void add_sample(const std::string& group, std::int64_t ms);
  /// A new prediction.
  void add_answer(Instant now);
  /// An old row has been usable.
  void forget_unusable();
  bool ends_unusable() const { return unusable_ > 0; }
  /// A row that gives no prediction.
  void add_unusable(std::string why, Outage kind = Outage::UnusableRows);
  /// No later row of the table can give one.
  void add_failure(std::string why);

  Outage outage(Instant now) const;
  /// Why there are no predictions; "" while there are.
  std::string reason(Instant now) const;

 private:
  /// The recent times between events.
  class Pauses {
   public:
    void add(Duration pause);
    /// A longer pause is not normal; none if too few are known.
    std::optional<Duration> limit() const;

   private:
    std::deque<Duration> recent_;
  };

  void note_rest(std::int64_t ms, Duration pause);
  Duration usual_rest() const;

  std::size_t unusable_max_ = 0, unusable_ = 0;
  std::string why_, failure_;
  Outage kind_ = Outage::None;  // of why_
  bool allows_rests_ = false;
  std::map<std::int64_t, Duration> rests_;  // the longest pause that has ended on each day
  Instant answered_ = kNever;               // or the beginning
  bool has_answered_ = false;
  std::map<std::string, std::int64_t> last_ms_;  // of each group
  Pauses of_rows_, of_answers_;
};

}  // namespace signet
