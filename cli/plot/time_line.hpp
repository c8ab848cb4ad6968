// The picture of a model's alarms: for each machine, a strip with its readings, its marked faults
// and its alarms. All strips have the same time axis.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "cli/plot/axis.hpp"
#include "cli/plot/page.hpp"
#include "core/predict/evaluation/alarm_counts.hpp"

namespace signet::plot {

/// What one board's strips show. Its size does not grow with the number of samples.
class TimeLine {
 public:
  TimeLine(std::string board, const ModelCard& card);

  /// For AlarmCounting::visit.
  void add(const JudgedSample& sample);
  void set_counts(AlarmCounts counts) { counts_ = std::move(counts); }
  /// True if no sample had a date.
  bool empty() const { return groups_.empty(); }

  /// Adds the legend and the strips. Some of the `lines` must have samples.
  static void draw(Page& page, std::span<const TimeLine> lines);

 private:
  /// The samples of a short time.
  struct Slice {
    std::vector<Range> readings = {};  ///< for each column; NaN without a value
    bool lacks_answers = false;

    void add(std::size_t column, double low, double high);
  };
  struct Group {
    std::map<std::int64_t, Slice> slices = {};  ///< by their start divided by slice_ms
    std::int64_t slice_ms = 1;
    Range times;

    void widen_slices();
  };

  std::vector<std::size_t> shown_columns(const std::string& group) const;
  std::string result_text(const std::string& group) const;
  void draw_strip(Page& page, const Axis& times, const std::string& name) const;
  void draw_column(Page& page, const Axis& times, const Group& group, std::size_t column) const;
  void draw_events(Page& page, const Axis& times, const std::string& name) const;
  void draw_alarms(Page& page, const Axis& times, const std::string& name) const;

  std::string board_;
  std::vector<ReadingColumn> columns_;
  std::map<std::string, Group> groups_;
  bool has_more_groups_ = false;
  AlarmCounts counts_;
};

}  // namespace signet::plot
