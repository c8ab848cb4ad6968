#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>

#include "core/base/time.hpp"

namespace signet {

/// Notices that a followed log no longer gives predictions. It reads no clock.
class OutageWatch {
 public:
  /// `rows_per_sample` rows in succession may give no sample, even if all is well.
  void begin(Instant now, std::size_t rows_per_sample);

  /// A sample, also an old one, whose row has the time `ms`.
  void add_sample(const std::string& group, std::int64_t ms);
  /// A new prediction.
  void add_answer(Instant now);
  /// A new row that gives no prediction.
  void add_unusable(std::string why);
  /// No later row of the table can give one.
  void add_failure(std::string why);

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

  std::size_t unusable_max_ = 0, unusable_ = 0;
  std::string why_;
  Instant answered_ = kNever;  // or the beginning
  bool has_answered_ = false;
  std::map<std::string, std::int64_t> last_ms_;  // of each group
  Pauses of_rows_, of_answers_;
};

}  // namespace signet
