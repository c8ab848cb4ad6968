#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "core/data/era_shifts.hpp"
#include "core/data/summary.hpp"
#include "core/data/usual_gaps.hpp"

namespace signet {

/// The properties of a table's rows that a model depends on, besides the values.
struct RowTraits {
  /// Between the rows of windows; 0 if they are irregular, or if the job sets it.
  std::int64_t interval_ms = 0;
  std::map<std::string, std::string> units = {};  ///< of the columns whose cells have one
  std::uint64_t recording_rows_max = 0;           ///< with data.recordings = "whole"; 0: unknown
  Silences usual = {};

  bool operator==(const RowTraits&) const = default;
};

/// Information about a parsed file besides its samples, for people and for matching columns.
struct DataNotes {
  std::vector<std::string> columns = {};  ///< names of the features; empty if the format has none
  std::vector<std::string> targets = {};  ///< names of the targets
  std::string label = {};                 ///< name of the label's column
  std::vector<std::string> unused = {};   ///< ignored columns
  std::vector<std::string> classes = {};  ///< names by number; empty if labels are numbers
  bool classes_gathered = false;          ///< `classes` are only those of this file
  std::uint64_t lines = 0;                ///< of samples, including ignored ones
  std::uint64_t lines_left_out = 0;       ///< lines that could not be read
  std::string items = "lines";            ///< what the lines are, for messages
  std::vector<std::string> causes = {};   ///< errors of the first ones, with file and line
  std::string series = {};                ///< how rows were combined to samples
  std::vector<std::string> remarks = {};  ///< other deviations from the file's contents
  /// The distinct words, sorted, of each category whose words are to be gathered.
  std::map<std::string, std::vector<std::string>> words = {};
  RowTraits rows = {};
  /// Rows that are left out for being further apart than the job allows; 0 unless they cover a
  /// tenth of the time, or are the newest of a series.
  std::uint64_t slow_rows = 0;
  // If samples near alarms are left out (quiet_blocks.hpp), these two describe the whole log.
  std::uint32_t left_out_percent = 0;   ///< of its samples, rounded up
  std::vector<InputLevel> levels = {};  ///< of each column; empty: those of the remaining samples
  bool has_unreadable_times = false;    ///< so its windows follow the order of the lines
  Silences open_silences = {};          ///< the long ones with which the log ends
  /// Columns with long absences that are not usual in this log; see fleet_absences().
  std::vector<std::string> often_empty = {};
  /// With periods: the time of the first row of each one that is marked as normal.
  std::vector<std::int64_t> normal_marks_ms = {};
  Eras eras = {};  ///< by which the values of older rows have been moved

  bool operator==(const DataNotes&) const = default;
};

/// Limit of the stored causes.
inline constexpr std::size_t kCausesMax = 5;

/// Smallest and largest value of a column, and the number of missing values.
struct ValueRange {
  double low = 0, high = 0;  ///< both 0 if all values are missing
  std::size_t missing = 0;

  bool operator==(const ValueRange&) const = default;
};

}  // namespace signet
