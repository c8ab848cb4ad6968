#pragma once

#include <chrono>
#include <cstdint>

namespace signet {

/// Counts what reading the data writes to the disk, so that avoidable writes stop for the rest of a
/// day. The default is a tenth of what a coordinator may write to an SD card.
class DataWriteBudget {
 public:
  explicit DataWriteBudget(std::uint64_t bytes_a_day = 2'000'000'000) : bytes_a_day_(bytes_a_day) {}

  void spend(std::uint64_t bytes) { spent_today() += bytes; }
  bool is_spent() { return spent_today() >= bytes_a_day_; }

 private:
  std::uint64_t& spent_today() {
    if (const auto now = std::chrono::steady_clock::now(); now >= day_ends_) {
      day_ends_ = now + std::chrono::hours(24);
      spent_ = 0;
    }
    return spent_;
  }

  std::uint64_t bytes_a_day_, spent_ = 0;
  std::chrono::steady_clock::time_point day_ends_;
};

}  // namespace signet
