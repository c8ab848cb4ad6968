// A voting rule gives each vote one *verdict*: it counts, or there is one named reason why it does
// not count as it was cast. The log and `signet agents` take their words from here.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "core/base/machine_events.hpp"

namespace signet {

enum class VoteVerdict : std::uint8_t {
  Counted,
  Unproven,   ///< learned weights: the agent is too new to have one
  NoCarry,    ///< the agent has not heard yet that the run uses a carry, as after a catch-up
  FarOff,     ///< the agent says that its inputs are far from those of the fleet
  Damaged,    ///< the signs lack their pattern, or the size is negative
  Oversized,  ///< the size of a rotated vote is over a hundred times the usual one
  Pulling,    ///< the agent is a suspect of PullWatch
  Random,     ///< learned weights: the agent agrees with the others only by chance
  Reversed,   ///< learned weights: it disagrees with them, so its vote is inverted
};

/// How often the votes of one agent have had each verdict.
class VerdictCounts {
 public:
  /// Returns a line for the log about the first, second, fourth, ... vote with this verdict, unless
  /// that is Counted.
  std::optional<Note> add(VoteVerdict verdict, const std::string& agent);
  std::uint64_t of(VoteVerdict verdict) const { return counts_[static_cast<std::size_t>(verdict)]; }
  /// Such as "12 of its votes were left out, because they were damaged"; "" if the agent has had
  /// no verdict that points to a fault.
  std::string remark() const;

 private:
  std::array<std::uint64_t, static_cast<std::size_t>(VoteVerdict::Reversed) + 1> counts_{};
};

}  // namespace signet
