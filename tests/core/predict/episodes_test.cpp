#include "core/predict/alarms/episodes.hpp"

#include <algorithm>

#include "tests/support/catch.hpp"

namespace signet {

TEST_CASE("an episode needs eight anomalies, and ends after thirty normal rows",
          "[predict][alarms]") {
  std::vector<RowLevel> rows(400, RowLevel::Normal);
  std::fill_n(rows.begin() + 100, 7, RowLevel::Anomaly);
  std::fill_n(rows.begin() + 107, 93, RowLevel::Raised);
  rows[230] = RowLevel::Anomaly;
  CHECK(find_episodes(rows).empty());
  std::swap(rows[229], rows[230]);
  CHECK(find_episodes(rows) == std::vector<Episode>{{84, 246}});
  std::fill_n(rows.begin(), 8, RowLevel::Anomaly);
  std::fill_n(rows.end() - 8, 8, RowLevel::Anomaly);
  CHECK(find_episodes(rows) == std::vector<Episode>{{0, 24}, {84, 246}, {376, 400}});
}

}  // namespace signet
