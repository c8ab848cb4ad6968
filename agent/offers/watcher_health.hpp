#pragma once

#include <algorithm>

#include "core/base/time.hpp"
#include "core/wire/alarm_messages.hpp"

namespace signet {

/// Decides when a watcher hangs, when it is started again, and when it keeps failing. No I/O or
/// clock. It counts the agent's looks, which come once a second, so that a board that was suspended
/// loses no watcher.
class WatcherHealth {
 public:
  static constexpr Duration kLookEvery = std::chrono::seconds(1);

  bool may_start(Instant now) const { return now >= next_start_; }
  /// A look at the running process. It `works` once it has read the old rows.
  void look(bool has_spoken, bool works) {
    constexpr int kSoundLooks = 10;
    silent_looks_ = has_spoken ? 0 : silent_looks_ + 1;
    sound_looks_ = works && sound_looks_ < kSoundLooks ? sound_looks_ + 1 : sound_looks_;
    // One that works between its failures misses nothing, because it reads the old rows again.
    if (sound_looks_ < kSoundLooks) return;
    failures_ = 0;
    failure_ = AlarmWatch::None;
  }
  bool hangs() const { return silent_looks_ >= 120; }
  /// The process has ended, or could not be started.
  void fail(Instant now, AlarmWatch cause) {
    constexpr int kFailuresMax = 3, kDoublingsMax = 8;
    next_start_ = now + std::chrono::seconds((1 << std::min(failures_, kDoublingsMax)) - 1);
    failures_ = std::min(failures_ + 1, kDoublingsMax);
    if (failures_ >= kFailuresMax) failure_ = cause;
    silent_looks_ = sound_looks_ = 0;
  }
  /// None unless it has failed three times in a row.
  AlarmWatch failure() const { return failure_; }

 private:
  Instant next_start_ = Instant::min();
  int failures_ = 0, silent_looks_ = 0, sound_looks_ = 0;
  AlarmWatch failure_ = AlarmWatch::None;
};

}  // namespace signet
