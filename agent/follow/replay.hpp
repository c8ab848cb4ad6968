#pragma once

#include <cstdint>
#include <optional>

#include "core/predict/alarms/alarm_finder.hpp"

namespace signet {

/// A watcher scores the old rows of its log at each start and with each new model. This *replay*
/// finds out which of them no model has scored before. It goes by their order where it can, because
/// a logger's clock may have been set back.
class Replay {
 public:
  /// `scored_ms` is the time of the last row that was scored before; none for a first model.
  explicit Replay(std::optional<std::int64_t> scored_ms = {}) : scored_ms_(scored_ms) {}

  /// Takes the time of each sample that the finder gets; none if it has no date.
  void add_sample(std::optional<std::int64_t> ms);

  // These need all old samples.
  /// True if the alarm has a row that was not scored before, also one that follows the replay.
  bool has_new_rows(const Alarm& alarm) const { return is_new(alarm.last_sample, alarm.last_ms); }
  bool ends_with_new_row() const { return newest_ms() && is_new(samples_, *newest_ms()); }
  bool is_of_last_week(const Alarm& alarm) const;
  /// True if the log has its newest row first.
  bool is_reversed() const { return falls_ > rises_; }
  /// None without dated samples.
  std::optional<std::int64_t> newest_ms() const { return is_reversed() ? latest_ms_ : last_ms_; }

 private:
  bool is_new(std::uint64_t sample, std::int64_t ms) const;

  std::optional<std::int64_t> scored_ms_, last_ms_, latest_ms_;
  std::uint64_t samples_ = 0, rises_ = 0, falls_ = 0;
  std::optional<std::uint64_t> scored_sample_;  // the last one with the time scored_ms_
};

}  // namespace signet
