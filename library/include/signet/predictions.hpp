#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include <signet/model.hpp>

namespace signet {

inline namespace v1 {

/// What `signet predict` prints for one sample. Members that the model lacks are empty.
struct Prediction {
  std::string file;
  std::uint64_t line = 0;  ///< of the sample's last row in a table, from 1
  std::string group;       ///< its value of data.group
  std::string time;        ///< ISO 8601; only if the model reads times

  std::vector<float> values;     ///< in the order of Model::predict()
  std::vector<float> low, high;  ///< with a coverage; NaN while too few errors are known

  std::vector<std::string> forecast_times;  ///< of each step
  /// Of each value of a forecast: "model", "blend", "last_value" or "yesterday".
  std::vector<std::string> sources;

  std::optional<double> threshold;  ///< of an anomaly model that has seen normal data
  bool is_anomaly = false;
  std::string alarm;                ///< for a log: "off", "start", "on" or "end"
  std::vector<std::string> causes;  ///< the columns that an alarm comes from
};

/// The options of `signet predict`.
struct PredictionOptions {
  std::optional<double> coverage = {};      ///< 0.5 to 0.99
  std::optional<double> false_alarms = {};  ///< above 0 and below 1; by default the job's, or 0.01
  bool fixed_threshold = false;
  std::string known = {};  ///< a table with later values of data.known
  /// Gets the warnings about the data. If it is set, an unreadable row is only a warning.
  std::function<void(const std::string& text)> warn = {};
  std::string encoding = {};  ///< of the log, in place of the model's data.encoding
};

/// Calls `take` with each prediction for a file, a folder, a pattern or a pipe ("-"), while it is
/// read. Unlike those of Model::predict(), these depend on the earlier rows. A row without any
/// value gets none.
///
/// Throws SignetError if the data or the options do not suit the model, or a row cannot be read.
void predict_log(Model& model, const std::string& path,
                 const std::function<void(const Prediction&)>& take,
                 const PredictionOptions& options = {});

}  // namespace v1

}  // namespace signet
