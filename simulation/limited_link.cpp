#include "simulation/limited_link.hpp"

#include <algorithm>
#include <cmath>

namespace signet {

void LimitedLink::send(Instant now, std::size_t bytes, std::uint64_t ticket) {
  const Instant begin = queue_.empty() ? now : std::max(now, queue_.back().complete);
  const double microseconds = std::ceil(static_cast<double>(bytes) * 1e6 / rate_);
  queue_.push_back({begin + Duration(static_cast<Duration::rep>(microseconds)), ticket});
}

std::optional<std::uint64_t> LimitedLink::take(Instant now) {
  if (queue_.empty() || now < next()) return std::nullopt;
  const std::uint64_t ticket = queue_.front().ticket;
  queue_.pop_front();
  return ticket;
}

}  // namespace signet
