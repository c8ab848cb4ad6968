#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <optional>
#include <utility>

#include "core/base/time.hpp"
#include "core/wire/codec.hpp"

namespace signet {

/// How many bytes of a download to request at once. ZeroMQ delivers only whole messages, so a piece
/// must arrive before the link breaks again, and must not hold up the heartbeats behind it. The
/// size therefore adapts until a piece takes one to two seconds, not counting the link's delay,
/// which no smaller piece would shorten.
class PieceSize {
 public:
  /// A request is repeated after this time. TCP loses nothing while its connection lasts, so an
  /// earlier repetition would only make a slow link carry the piece twice.
  static constexpr Duration kRepeatAfter = std::chrono::seconds(30);
  static constexpr std::uint32_t kFirst = 8192;

  std::uint32_t bytes() const { return bytes_; }

  /// A repeated request does not count, because the answer may be that to the first one.
  void requested(Instant now) { since_ = std::min(since_, now); }
  void arrived(Instant now) {
    if (since_ == kNever) return;
    const Duration took = now - std::exchange(since_, kNever);
    measure_delay(took);
    // Until the delay is known, the size must change, because it takes two sizes to measure it.
    const Duration transfer = took - delay_.value_or(Duration::zero());
    if (transfer < std::chrono::seconds(1) || (!delay_ && bytes_ == kLeast)) {
      bytes_ = std::min(2 * bytes_, kMost);
    } else if (transfer > std::chrono::seconds(2) || !delay_) {
      bytes_ = std::max(bytes_ / 2, kLeast);
    }
  }
  /// The connection has ended.
  void interrupted() {
    if (since_ != kNever) bytes_ = std::max(bytes_ / 2, kLeast);
    since_ = kNever;
  }

 private:
  static constexpr std::uint32_t kLeast = 1024, kMost = kChunkBytes;
  // A longer wait is taken for a queue, which larger pieces would lengthen.
  static constexpr Duration kDelayMax = std::chrono::seconds(5);

  /// The delay is the time of an empty piece, on the line through the last two sizes and times.
  void measure_delay(Duration took) {
    const std::int64_t more = std::int64_t{bytes_} - last_bytes_;
    if (last_bytes_ != 0 && more != 0)
      delay_ = std::clamp(took - (took - last_took_) * bytes_ / more, Duration::zero(),
                          std::min({took, last_took_, kDelayMax}));
    last_bytes_ = bytes_;
    last_took_ = took;
  }

  std::uint32_t bytes_ = kFirst, last_bytes_ = 0;
  Duration last_took_{};
  std::optional<Duration> delay_;
  Instant since_ = kNever;
};

}  // namespace signet
