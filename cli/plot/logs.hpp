#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "cli/plot/axis.hpp"
#include "cli/plot/plot.hpp"
#include "core/input/stream.hpp"

namespace signet::plot {

/// The place of a sample in its log.
struct Moment {
  double row = 0;  ///< from 1
  double ms = 0;   ///< that of the previous sample if it has no time
};

enum class Clock { None, Elapsed, Dates };

/// The name and the times of one group's rows, in one file or in files that continue each other.
class Log {
 public:
  Log(const PlotInput& input, const std::string& file, const SamplePlace& first);

  Moment advance(const std::string& file, const SamplePlace& place);
  /// That of the last sample with a time.
  Clock clock() const { return clock_; }
  /// True if the times of some samples have another origin than the last ones.
  bool has_changed_clock() const { return has_changed_clock_; }

  /// The board, or the files if the data have several, and the group; may be empty.
  std::string name() const;
  /// For Moment::ms, or with Clock::None for Moment::row.
  Axis axis(Range range, Clock clock) const;

 private:
  std::string board_, group_, first_file_, last_file_;
  Moment last_;
  std::size_t series_rows_ = 0;
  Clock clock_ = Clock::None;
  bool has_changed_clock_ = false;
  std::optional<std::int32_t> offset_ms_;  // from UTC, if the newest time has one
};

/// Sorts the samples of one input into logs. `T` is made from a Log.
template <typename T>
class LogsByGroup {
 public:
  LogsByGroup(const PlotInput& input, std::vector<T>& logs) : input_(input), logs_(logs) {}

  /// The index of the sample's log, which is appended if it is new.
  std::size_t index_of(const std::string& file, const SamplePlace& place) {
    if (place.begins_series || !current_.contains(place.group)) {
      current_[place.group] = logs_.size();
      logs_.push_back({Log(input_, file, place)});
    }
    return current_[place.group];
  }

 private:
  const PlotInput& input_;
  std::vector<T>& logs_;
  std::map<std::string, std::size_t> current_;
};

/// The texts that are not empty, with commas between them.
std::string joined_names(const std::vector<std::string>& names);

}  // namespace signet::plot
