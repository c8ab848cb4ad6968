#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/data/settings/media_spec.hpp"

namespace signet {

inline constexpr std::int64_t kMsPerHour = 3'600'000, kMsPerDay = 24 * kMsPerHour;

/// Which number of a date such as 05/06 is the day.
enum class DateOrder { Unknown, DayFirst, MonthFirst, YearFirst };

enum class TimeFeature { Hour, Weekday };

/// The kind of inputs that replace the rows of a window; see core/data/derived/derived_names.hpp.
enum class Derive { None, Changes, Statistics, Running };

/// How a file of known inputs is matched with the log; see docs/data.md.
enum class KnownRule { CoveredRows, SummerTime, PrecedingMeans, FileZone };

/// With Means, the rows of intervals are means over time. States also takes the readings of a long
/// table for states, which hold until the next one; see docs/rules.md.
enum class Resampling { None, Means, States };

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
  /// A forecast: the targets are those of this number of rows, or this time, after the last row of
  /// a window. At most one is set. For a curve, it is the last step.
  std::size_t ahead_rows = 0;
  std::int64_t ahead_ms = 0;
  Derive derive = Derive::None;
  std::int64_t row_interval_ms = 0;  ///< CSV: the time between the rows of a window; 0: any
  /// The other steps of a curve, ascending, in the unit of the last one; see steps.hpp.
  std::vector<std::int64_t> earlier_steps = {};
  std::vector<std::string> known_columns = {};  ///< their values at the steps are inputs
  std::int64_t stretch_ms = 0;    ///< CSV: whole stretches of this length are held out; 0: none
  std::string known_file = {};    ///< a table beside the log that has the known columns; "": none
  bool drifts = false;            ///< a forecast sees no level of other columns, and is blended
  bool whole_recordings = false;  ///< each series is one sample
  std::vector<KnownRule> known_rules = {};

  bool windows() const { return rows > 0; }
  bool derives() const { return derive != Derive::None; }
  /// True if the inputs of a sample are the rows of its window, one column after the other.
  bool keeps_windows() const { return windows() && !derives(); }
  /// The consecutive rows that a sample needs. Changes may be missing, like other values, and
  /// running means are those of the rows so far.
  std::size_t rows_needed() const {
    if (derive == Derive::Running) return 1;
    return derive == Derive::Changes && rows > 3 ? 3 : rows;
  }
  /// True if a series continues in the next file of the same logger.
  bool joins_files() const { return forecasts() || derive == Derive::Running; }
  bool forecasts() const { return ahead_rows > 0 || ahead_ms > 0; }
  bool is_curve() const { return !earlier_steps.empty(); }
  /// A regression has an output for each step and target: [steps, targets].
  std::size_t steps_count() const { return earlier_steps.size() + 1; }
  bool operator==(const SeriesSpec&) const = default;
};

/// Milliseconds of a text such as "24h", "1.5 days", "10min" or "30s". None for other texts, and
/// outside 1 ms to 10 years.
std::optional<std::int64_t> parse_time_span(std::string_view text);
/// The same in the largest whole unit up to hours, such as "90min".
std::string time_span_text(std::int64_t ms);

/// Limits of the words of one category, and of the bytes of a word.
inline constexpr std::size_t kCategoryWordsMax = 256, kCategoryWordBytesMax = 128;

/// A column of words, which gives one input of 0 or 1 for each word.
struct Category {
  std::string column;
  /// Empty: the words are still to be gathered. The column then gives no inputs, and its words are
  /// collected in DataNotes::words.
  std::vector<std::string> words = {};

  bool operator==(const Category&) const = default;
};

/// The first Hello::job_version that knows TableSpec::logarithms.
inline constexpr std::uint16_t kLogarithmsSince = 6;

/// Where the rows of a table get their label.
enum class LabelSource { Column, File, Folder };

/// The job's settings for tables that are not plain columns of numbers below a header.
struct TableSpec {
  std::vector<Category> categories = {};  ///< sorted by column
  std::vector<std::string> header = {};   ///< names of the columns of files without a header
  LabelSource label_from = LabelSource::Column;
  std::int64_t interval_ms = 0;  ///< readings are combined to one row in this time; 0: they are not
  /// Long tables: the columns with a reading's sensor and value; empty: detected by their names.
  std::vector<std::string> sensor_columns = {};
  std::string value_column = {};
  Resampling resampling = Resampling::None;
  /// The features that the model gets as logarithms; see core/data/derived/logarithms.hpp.
  std::vector<std::string> logarithms = {};
  std::string time_from = {};  ///< builds the times from columns, as in "{date} {hour}:00"
  std::string encoding = {};   ///< of logs without a byte order mark, for iconv; "": UTF-8

  bool resamples() const { return resampling != Resampling::None; }
  bool operator==(const TableSpec&) const = default;
};

/// Names such as "wind=N", in the order of the categories and their words.
std::vector<std::string> category_feature_names(const TableSpec& spec);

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
  TableSpec table = {};
  MediaSpec media = {};
  /// In a job for faults, the label of a healthy machine's samples; "" in other jobs.
  std::string normal_class = {};

  bool operator==(const DataSpec&) const = default;
};

/// The first Hello::job_version that knows DataSpec::normal_class and Normalise::Level.
inline constexpr std::uint16_t kFaultsSince = 8;

/// True if one class is that of a healthy machine, and all others are faults.
inline bool is_of_faults(const DataSpec& spec) {
  return !spec.normal_class.empty();
}

/// True if the rows get their labels from a table of periods beside the log.
inline bool takes_labels_from_periods(const DataSpec& spec) {
  return is_of_faults(spec) && spec.label_column.empty() &&
         spec.table.label_from == LabelSource::Column;
}

/// The settings with which no row makes others unusable, as private jobs need them. Any number of
/// rows that cannot be used is skipped, and so is the rest of a damaged file. Errors that would
/// follow from several rows together become remarks.
inline DataSpec with_independent_rows(DataSpec spec) {
  spec.unreadable_max = 2;  // data.bad_lines is at most 1
  return spec;
}

inline bool has_independent_rows(const DataSpec& spec) {
  return spec.unreadable_max > 1;
}

/// The features that steps compute: those of categories, then those of times.
std::vector<std::string> derived_features(const DataSpec& spec);

/// The columns of numbers that spec.feature_columns asks for, with the targets and the known
/// columns of a forecast; empty if it names no columns.
std::vector<std::string> numeric_features(const DataSpec& spec);

/// The names of all features in their order; empty if spec.feature_columns is.
std::vector<std::string> named_features(const DataSpec& spec);

/// The codes for missing values that are numbers.
std::vector<float> missing_numbers(const DataSpec& spec);

/// True for a job for faults or for anomalies.
inline bool has_normal_verdict(const DataSpec& spec) {
  return is_of_faults(spec) || (spec.classes == 0 && spec.target_columns.empty());
}

}  // namespace signet
