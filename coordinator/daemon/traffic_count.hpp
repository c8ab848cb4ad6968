#pragma once

#include <cmath>
#include <cstdint>
#include <optional>

#include "coordinator/control/answers.hpp"
#include "core/platform/net/transport.hpp"

namespace signet {

/// Turns the transport's counts into a run's traffic for one board.
struct TrafficCount {
  BoardTraffic saved = {};  ///< from before the run was last opened
  Traffic sizing = {};      ///< of all boards, before the transport's counts began anew
  /// The mean over the rounds since then, so that a board that missed half of them counts half.
  std::optional<double> boards = {};

  BoardTraffic of_board(const Traffic& counted) const {
    if (!boards) return saved;
    const auto share = [this](std::uint64_t bytes) {
      return static_cast<std::uint64_t>(std::llround(static_cast<double>(bytes) / *boards));
    };
    return {saved.up.value_or(0) + share(sizing.received + counted.received),
            saved.down.value_or(0) + share(sizing.sent + counted.sent)};
  }
};

}  // namespace signet
