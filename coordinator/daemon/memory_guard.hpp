#pragma once

#include <cstdint>
#include <functional>

#include "core/platform/net/transport.hpp"

namespace signet {

/// Drops all connections if the process has far more memory than it can need.
class MemoryGuard {
 public:
  /// libzmq does not wake the loop before a message is complete.
  static constexpr Duration kEvery = std::chrono::milliseconds(100);

  /// Takes the current memory as the usual one.
  void begin();
  bool due(Instant now) const { return usual_ != 0 && now >= next_; }
  /// `allowance`: see memory_allowance(). Fails like CoordinatorTransport::reopen().
  Status check(Instant now, std::uint64_t allowance, CoordinatorTransport& transport,
               const std::function<void()>& before_log);

 private:
  std::uint64_t usual_ = 0;  // bytes
  Instant next_{};
};

}  // namespace signet
