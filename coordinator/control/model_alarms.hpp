#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace signet {

/// See UnansweredAlarms.
struct AlarmCount {
  std::string name;
  std::uint32_t days = 0, newest_age_days = 0, count = 0;

  bool operator==(const AlarmCount&) const = default;
};

/// The alarms of one job on one board, as `signet models` shows them.
struct ModelAlarms {
  /// See AlarmReport; none if the board has sent none.
  std::optional<std::uint32_t> left_out_percent = {};
  std::vector<AlarmCount> classes = {};  ///< of the alarms that `signet alarms` calls unanswered
  std::optional<std::uint32_t> unanswered_in_1000 = {};

  bool operator==(const ModelAlarms&) const = default;
};

}  // namespace signet
