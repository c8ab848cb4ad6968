#pragma once

#include <array>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>
#include <vector>

namespace signet {

/// Learns from a sensor's last two weeks how long its readings hold. Times must not go back.
class SensorRhythm {
 public:
  static constexpr std::int64_t kForEver = std::numeric_limits<std::int64_t>::max();

  /// What follows the last reading if no other one comes.
  struct Outlook {
    std::int64_t due_ms = 0;    ///< the usual time of the next reading
    std::int64_t until_ms = 0;  ///< the sensor counts as dead from then on
    bool recurs = false;        ///< it has paused at this time of an earlier day or week
    bool fades = false;         ///< and is at rest then: it has run down to nearly 0, as at dusk
  };

  struct Pause {
    std::int64_t from_ms, length_ms;
  };

  /// True for the length of a night or weekend, but not for that between short daily sessions.
  static bool may_recur(std::int64_t gap_ms);

  void add(std::int64_t ms, float value);
  /// A regular sensor holds for five of its steps, but at least for `least_ms`.
  Outlook regular_outlook(std::int64_t least_ms) const;
  /// The same, but a sensor that reports changes holds for ever.
  Outlook outlook(std::int64_t least_ms) const;
  /// True if most of the last steps are near `step_ms`.
  bool reports_each(std::int64_t step_ms) const;
  /// True if the value has run down to nearly 0.
  bool is_at_rest() const {
    return low_ >= 0 && high_ > 0 && 10 * low_ <= high_ && 4 * value_ <= high_;
  }
  std::int64_t usual_ms() const { return usual_ms_; }
  /// Cheap: true if a reading at `ms` is no later than usual.
  bool is_in_time(std::int64_t ms) const {
    return !last_ms_ || 2 * (ms - *last_ms_) <= 3 * usual_ms_;
  }
  std::int64_t last_ms() const { return last_ms_.value_or(0); }
  float value() const { return value_; }

 private:
  bool reports_changes() const;

  std::optional<std::int64_t> last_ms_;
  float value_ = NAN, low_ = INFINITY, high_ = -INFINITY;
  std::array<std::int64_t, 16> steps_ms_{};
  std::size_t steps_ = 0;
  std::int64_t usual_ms_ = 0, since_ms_ = 0;  // the median step; the start of what pauses_ covers
  std::vector<Pause> pauses_, gaps_;          // of over three usual steps; of three hours or more
};

}  // namespace signet
