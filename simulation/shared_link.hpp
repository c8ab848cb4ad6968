#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>

#include "core/base/time.hpp"

namespace signet {

/// One direction of a link with limited bandwidth that two connections share. Each connection sends
/// its messages in order. If both have messages, each gets half of the bandwidth, as with TCP. A
/// short message can therefore overtake a long one of the other connection.
class SharedLink {
 public:
  static constexpr std::size_t kConnections = 2;

  /// `rate`: bytes per second, above 0.
  explicit SharedLink(double rate) : rate_(rate) {}

  /// Starts the transfer of a message of `bytes` over `connection` (0 or 1). take() returns
  /// `ticket` when it is complete.
  void send(Instant now, std::size_t connection, std::size_t bytes, std::uint64_t ticket);
  /// Time at which the next transfer is complete; kNever if there is none.
  Instant next() const;
  /// A message whose transfer is complete at `now`.
  std::optional<std::uint64_t> take(Instant now);

 private:
  struct Message {
    double left = 0;  // remaining bytes
    std::uint64_t ticket = 0;
  };

  void advance(Instant now);
  double share() const;  // bytes per second for each connection with messages

  double rate_;
  Instant at_{};  // time up to which transfers were computed
  std::array<std::deque<Message>, kConnections> queues_;
};

}  // namespace signet
