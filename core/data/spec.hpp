#pragma once

#include <cstddef>
#include <string>
#include <vector>

namespace signet {

/// Which number of a date such as 05/06 is the day.
enum class DateOrder { Unknown, DayFirst, MonthFirst };

enum class TimeFeature { Hour, Weekday };

/// The job's settings for rows that follow each other in time.
struct SeriesSpec {
  std::size_t rows = 0;      ///< consecutive rows per sample; 0: each row is a sample
  std::size_t step = 1;      ///< distance between the first rows of successive samples
  std::string group_column;  ///< CSV: rows with different values are separate series; "": none
  double gap_s = 0;          ///< maximum time between rows of a series; 0: 3 times the usual one
  std::vector<TimeFeature> time_features = {};  ///< CSV: features derived from the time
  DateOrder dates = DateOrder::Unknown;
  /// CSV: columns of date and time; empty: detected by their contents.
  std::vector<std::string> time_columns = {};

  bool windows() const { return rows > 0; }
  bool operator==(const SeriesSpec&) const = default;
};

/// Names such as "hour_sin" and "hour_cos": a periodic feature is a point on a circle.
std::vector<std::string> time_feature_names(const SeriesSpec& spec);

/// Repeats the entries of columns for each row of a window.
inline std::vector<float> for_windows(const std::vector<float>& columns, std::size_t rows) {
  std::vector<float> values;
  values.reserve(columns.size() * rows);
  for (const float value : columns) values.insert(values.end(), rows, value);
  return values;
}

/// The treatment of training values that are far from all others of their column.
enum class OutlierRule { Auto, Replace, Keep };

/// Default limit for the share of unreadable lines in a table.
inline constexpr double kUnreadableMax = 0.01;

/// The data settings of the job, equal for all agents. The path of the data is a setting of each
/// agent.
struct DataSpec {
  std::string format = "idx";  ///< name of a format of core/input/formats
  std::size_t classes = 0;     ///< labels are 0 to classes - 1; 0 for regression or reconstruction
  std::string label_column;    ///< CSV: name of the label column
  /// Regression: names of the target columns. For NPY, which has no names, only their number is
  /// used.
  std::vector<std::string> target_columns;
  std::vector<std::string> ignored_columns;  ///< CSV: columns that are ignored if they exist
  /// Shape of a sample as the model expects it, e.g. {1, 28, 28}; empty: the shape in the files.
  std::vector<std::size_t> input;
  /// Names of the classes in the order of their numbers; empty: labels are numbers.
  std::vector<std::string> class_names = {};
  /// Labels are names that are collected from all agents. Each file has its own numbers until
  /// Dataset::align(); class_names is empty.
  bool gathers_classes = false;
  /// CSV: names and order of the features; empty: all columns without another role, in the order of
  /// the file.
  std::vector<std::string> feature_columns = {};
  std::vector<std::string> missing_codes = {};  ///< CSV, NPY: values that mean "missing"
  double unreadable_max = kUnreadableMax;  ///< accepted share of unreadable lines (CSV) or pictures
  bool channels_last = false;              ///< NPY: samples are [height, width, channels]
  OutlierRule outliers = OutlierRule::Auto;
  SeriesSpec series = {};  ///< CSV, NPY: samples of consecutive rows, and features from times

  bool operator==(const DataSpec&) const = default;
};

/// spec.feature_columns and the features that are derived from times; empty if it names no columns.
std::vector<std::string> named_features(const DataSpec& spec);

/// The codes for missing values that are numbers.
std::vector<float> missing_numbers(const DataSpec& spec);

}  // namespace signet
