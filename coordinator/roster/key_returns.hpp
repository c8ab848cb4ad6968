#pragma once

#include <chrono>
#include <string>
#include <utility>

#include "core/base/time.hpp"

namespace signet {

/// Notices two boards with one key, whose connections take its name from each other. A single board
/// does not return to its old connection after it has opened a new one.
class KeyReturns {
 public:
  /// The connection `claimant` wants the name that `holder` has.
  void note(Instant now, const std::string& holder, const std::string& claimant) {
    if (now - last_ >= kKeptFor) count_ = 0;
    if (!is_shared(now) && std::exchange(displaced_, holder) != claimant) return;
    last_ = now;
    if (count_ < kOfTwoBoards) ++count_;
  }
  bool is_shared(Instant now) const { return count_ == kOfTwoBoards && now - last_ < kKeptFor; }

 private:
  static constexpr unsigned kOfTwoBoards = 3;  // Up to two returns may be delayed messages.
  static constexpr Duration kKeptFor = std::chrono::minutes(5);

  std::string displaced_;
  unsigned count_ = 0;
  Instant last_{};
};

}  // namespace signet
