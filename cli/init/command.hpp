#pragma once

#include <cstddef>
#include <cstdint>
#include <numeric>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/data/settings/spec.hpp"

namespace signet {

/// Command line of `signet init`. It names at most one task: a label, targets or anomalies.
struct InitCommand {
  std::string data;
  std::optional<std::string> label, group, backbone, name, time_from;
  std::string encoding;  ///< of the tables; "": UTF-8
  LabelSource label_from = LabelSource::Column;
  std::vector<std::string> targets, ignored;
  SeriesSpec forecast;  ///< has only the steps, if the targets are a forecast
  std::vector<std::string> known;
  std::optional<std::string> known_file;
  std::vector<std::string> known_in_file;   ///< see with_known_file()
  std::vector<std::string> sensor_columns;  ///< of a table with one line per reading
  std::optional<std::string> value_column;
  bool anomalies = false;
  bool faults = false;           ///< a classifier with a normal class and levels
  std::size_t window = 0;        ///< rows of a sample; 0: as the task needs
  std::size_t agents = 0;        ///< 0: the number of boards in the data, or the default of jobs
  std::int64_t interval_ms = 0;  ///< 0: as the data need
  bool boards = false;           ///< `data` has a file or folder for each board
  bool metered = false;          ///< a run must cost few bytes
  bool has_slow_rows = false;    ///< see Findings
  std::optional<std::set<std::string>> trained_files;  ///< see Findings

  bool forecasts() const { return forecast.forecasts(); }
  /// The longest time of which all steps are multiples; 0 if they are no times.
  std::int64_t steps_divisor_ms() const {
    if (forecast.ahead_ms == 0) return 0;
    return std::accumulate(forecast.earlier_steps.begin(), forecast.earlier_steps.end(),
                           forecast.ahead_ms, [](auto a, auto b) { return std::gcd(a, b); });
  }
  /// The targets and the label, as they were typed.
  std::vector<std::string> answers() const {
    std::vector<std::string> names = targets;
    if (label) names.push_back(*label);
    return names;
  }
  bool names_readings() const { return !sensor_columns.empty() || value_column; }
  bool needs_dates() const { return forecast.ahead_ms > 0 || interval_ms > 0 || names_readings(); }
  bool needs_order() const { return forecasts() || anomalies || window > 0 || needs_dates(); }
  bool has_labels() const { return label || label_from != LabelSource::Column; }
  /// The classes will come from tables of periods.
  bool marks_periods() const { return faults && !has_labels(); }
  bool classifies() const { return has_labels() || faults; }
  bool has_task() const { return classifies() || !targets.empty() || anomalies; }
};

}  // namespace signet
