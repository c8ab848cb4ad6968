#include "core/predict/alarms/episodes.hpp"

#include <algorithm>

#include "core/predict/alarms/alarms.hpp"

namespace signet {

std::vector<Episode> find_episodes(std::span<const RowLevel> series) {
  constexpr std::size_t kAnomaliesMin = 8, kMarginRows = 16;
  std::vector<Episode> episodes;
  for (std::size_t first = 0, end = 1; first < series.size(); first = end++) {
    if (series[first] == RowLevel::Normal) continue;
    std::size_t anomalies = 0;
    for (std::size_t row = first; row < std::min(series.size(), end + Alarms::kQuietSamples);
         ++row) {
      if (series[row] != RowLevel::Normal) end = row + 1;
      anomalies += series[row] == RowLevel::Anomaly ? 1 : 0;
    }
    if (anomalies >= kAnomaliesMin)
      episodes.push_back(
          {first - std::min(first, kMarginRows), std::min(series.size(), end + kMarginRows)});
  }
  return episodes;
}

}  // namespace signet
