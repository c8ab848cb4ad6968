#pragma once

// Finds the faults in a log, so that the next anomaly model does not learn them.

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

namespace signet {

enum class RowLevel : std::uint8_t {
  Normal,
  Raised,  ///< above the starting threshold, but not above the one that follows the scores
  Anomaly,
};

/// The rows [first, end) of a series.
struct Episode {
  std::size_t first = 0, end = 0;

  bool operator==(const Episode&) const = default;
};

/// An episode begins with a row that is not normal, and ends before 30 successive normal ones. Only
/// those with at least 8 anomalies are returned, with 16 more rows on each side: without its single
/// anomalies, a log would lower the threshold at each retraining. They may overlap.
std::vector<Episode> find_episodes(std::span<const RowLevel> series);

}  // namespace signet
