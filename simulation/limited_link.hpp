#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>

#include "core/base/time.hpp"

namespace signet {

/// One direction of a link with limited bandwidth, which transfers one message after the other.
class LimitedLink {
 public:
  /// `rate`: bytes per second, above 0.
  explicit LimitedLink(double rate) : rate_(rate) {}

  /// Queues a message of `bytes`. take() returns `ticket` when its transfer is complete.
  void send(Instant now, std::size_t bytes, std::uint64_t ticket);
  /// Time at which the next transfer is complete; kNever if there is none.
  Instant next() const { return queue_.empty() ? kNever : queue_.front().complete; }
  /// A message whose transfer is complete at `now`.
  std::optional<std::uint64_t> take(Instant now);

 private:
  struct Transfer {
    Instant complete;
    std::uint64_t ticket = 0;
  };

  double rate_;
  std::deque<Transfer> queue_;
};

}  // namespace signet
