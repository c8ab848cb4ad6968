#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "core/data/summary.hpp"

namespace signet {

/// A feature or target in which one board is far from the others, as with another unit or a stuck
/// sensor. Normalised together with it, the values of the others would all be nearly equal.
struct OutlyingEntry {
  enum class Kind : std::uint8_t {
    Stuck,    ///< a constant value, far from those of the others
    Larger,   ///< `factor` times as large
    Smaller,  ///< `factor` times smaller
    Shifted,  ///< `factor` deviations away
  };
  std::size_t board = 0, entry = 0;
  bool target = false;
  Kind kind = Kind::Stuck;
  double factor = 0;
  /// False if the others are not a majority, so that either side may be wrong.
  bool outvoted = false;
};

/// What makes a board's data odd.
enum class OddData : std::uint8_t {
  FarValues,
  /// Boards that subtract their own levels may be anywhere, stand still or rest. Only another unit
  /// spoils their shared scale.
  OtherUnits,
};

/// Compares each entry among the boards that have its moments; docs/rules.md has the rule. The
/// summaries must have the same entries in the same order. Each board counts once, whatever its
/// number of samples. The result is ordered by entries, with targets last.
std::vector<OutlyingEntry> find_outlying(std::span<const DataSummary> boards,
                                         OddData odd = OddData::FarValues);

/// Removes the moments of outvoted entries, so that pool() ignores them. If a minority of the
/// boards has such entries, their other moments go as well, unless no other board varies there.
void leave_out(std::span<const OutlyingEntry> outlying, std::span<DataSummary> boards);

}  // namespace signet
