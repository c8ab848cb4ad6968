#include "simulation/shared_link.hpp"

#include <algorithm>
#include <cmath>

namespace signet {

namespace {

// Bytes that count as nothing, because times have a resolution of microseconds.
constexpr double kNothing = 1e-3;

}  // namespace

double SharedLink::share() const {
  const auto busy =
      std::ranges::count_if(queues_, [](const auto& queue) { return !queue.empty(); });
  return rate_ / static_cast<double>(std::max<std::ptrdiff_t>(1, busy));
}

void SharedLink::advance(Instant now) {
  const double carried = share() * seconds(now - at_);
  at_ = now;
  for (auto& queue : queues_)
    if (!queue.empty()) queue.front().left -= carried;
}

void SharedLink::send(Instant now, std::size_t connection, std::size_t bytes,
                      std::uint64_t ticket) {
  advance(now);
  queues_.at(connection).push_back({static_cast<double>(bytes), ticket});
}

Instant SharedLink::next() const {
  double least = -1;
  for (const auto& queue : queues_)
    if (!queue.empty() && (least < 0 || queue.front().left < least))
      least = std::max(0.0, queue.front().left);
  if (least < 0) return kNever;
  return at_ + Duration(static_cast<Duration::rep>(std::ceil(least / share() * 1e6)));
}

std::optional<std::uint64_t> SharedLink::take(Instant now) {
  advance(now);
  for (auto& queue : queues_) {
    if (queue.empty() || queue.front().left > kNothing) continue;
    const std::uint64_t ticket = queue.front().ticket;
    queue.pop_front();
    return ticket;
  }
  return std::nullopt;
}

}  // namespace signet
