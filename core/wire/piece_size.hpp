#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>

#include "core/base/time.hpp"
#include "core/wire/codec.hpp"

namespace signet {

/// How many bytes of a download to request at once. ZeroMQ delivers only whole messages, so a piece
/// must arrive before the link breaks again, and must not hold up the heartbeats behind it. The
/// size therefore adapts until a piece takes one to two seconds.
class PieceSize {
 public:
  std::uint32_t bytes() const { return bytes_; }

  /// A repeated request does not count, because the answer may be that to the first one.
  void requested(Instant now) { since_ = std::min(since_, now); }
  void arrived(Instant now) {
    if (since_ == kNever) return;
    if (now - since_ < std::chrono::seconds(1)) bytes_ = std::min(2 * bytes_, kMost);
    if (now - since_ > std::chrono::seconds(2)) bytes_ = std::max(bytes_ / 2, kLeast);
    since_ = kNever;
  }
  /// The connection has ended.
  void interrupted() {
    if (since_ != kNever) bytes_ = std::max(bytes_ / 2, kLeast);
    since_ = kNever;
  }

 private:
  static constexpr std::uint32_t kLeast = 1024, kMost = kChunkBytes;

  std::uint32_t bytes_ = 8192;
  Instant since_ = kNever;
};

}  // namespace signet
