#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"
#include "core/input/table/written_time.hpp"

namespace signet {

/// Values of the features at `time`, or NaN if that is none. Fails with Malformed if the weekday
/// depends on whether the day or the month comes first.
Status fill_time_features(const SeriesSpec& spec, const std::optional<WrittenTime>& time,
                          float* values);

/// Position of a row relative to others.
struct RowPlace {
  std::uint32_t group = 0;
  /// Seconds since the previous row of its group; infinite if the time is earlier, 0 if unknown.
  float passed_s = 0;
  std::uint32_t line = 0;  ///< in the table
};

/// Tracks the groups and times of a table's rows.
class SeriesReader {
 public:
  RowPlace next(std::string_view group, const std::optional<WrittenTime>& time);

  const std::string& group_name(std::uint32_t group) const { return names_[group]; }
  /// Maximum time between two rows of a series: spec.gap_s, or three times the median of the first
  /// 1,000 positive times.
  float longest_s(const SeriesSpec& spec) const;

 private:
  struct Group {
    std::uint32_t number = 0;
    std::optional<WrittenTime> last = {};
  };
  std::map<std::string, Group, std::less<>> groups_;
  std::vector<std::string> names_;
  std::vector<float> passed_;  // sorted
};

}  // namespace signet
