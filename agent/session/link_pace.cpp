#include "agent/session/link_pace.hpp"

#include <algorithm>

#include "core/base/far_timers.hpp"

namespace signet {

namespace {

// Accounts for the latency, which even an empty message has.
constexpr double kOverhead = 2048;                   // bytes
constexpr double kSlowest = 1000, kFastest = 0.001;  // microseconds per byte: 1 kB/s, 1 GB/s

double per_byte(std::size_t bytes, Duration took) {
  return std::clamp(static_cast<double>(took.count()) / (static_cast<double>(bytes) + kOverhead),
                    kFastest, kSlowest);
}

}  // namespace

void LinkPace::measured(std::size_t bytes, Duration took) {
  us_per_byte_ = std::max(per_byte(bytes, took), us_per_byte_ / 2);
}

void LinkPace::bounded(std::size_t bytes, Duration took) {
  if (per_byte(bytes, took) < us_per_byte_) measured(bytes, took);
}

void LinkPace::was_hasty() {
  us_per_byte_ = std::min(2 * us_per_byte_, kSlowest);
}

Duration LinkPace::patience(std::size_t bytes) const {
  const Duration transfer(
      static_cast<Duration::rep>(2 * us_per_byte_ * (static_cast<double>(bytes) + kOverhead)));
  return is_far_ ? transfer + kConnectMax : transfer;
}

}  // namespace signet
