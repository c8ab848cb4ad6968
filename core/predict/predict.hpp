#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/data_files.hpp"
#include "core/base/result.hpp"
#include "core/config/exit_code.hpp"
#include "core/predict/predictor.hpp"

namespace signet {

/// Options of the command `predict`.
struct PredictOptions {
  std::string model, data = "-";         ///< files; "-" is the standard input
  std::vector<std::string> others = {};  ///< more files, folders or patterns than `data`
  std::optional<std::string> job;     ///< job file, for a model without a description of its layers
  std::optional<std::string> normal;  ///< normal data, for the threshold or the levels
  std::optional<double> false_alarms;  ///< accepted share of normal samples, in (0, 1)
  bool json = false, all_probabilities = false;
  bool fixed_threshold = false;           ///< it does not follow the recent scores
  std::optional<double> coverage = {};    ///< the share of true values that intervals should hold
  std::optional<std::string> known = {};  ///< a file with the columns of data.known
  bool last = false;                      ///< only the newest prediction of each group is printed
  bool alarms = false;                    ///< one line is printed for each alarm, not each sample
  std::string encoding = {};              ///< for DataFiles::encoding
  bool watches = false;  ///< the alarms are for the coordinator, and no prediction is printed
  bool shares_readings = false;  ///< those alarms keep their curves
};

/// Input and output of the command.
struct PredictIo {
  DataFiles files;
  /// Returns false if the reader has closed the output; the command then ends without an error.
  std::function<Result<bool>(std::string_view text)> write;
  std::function<void(const std::string& text)> warn, fail;
  /// The present since 1970, and the offset of the local time. With 0, no forecast counts as old.
  std::int64_t now_ms = 0;
  std::int32_t local_offset_ms = 0;
};

/// Reads a model file and, if it is given, its job file. Errors name the file.
Result<TrainedModel> load_model(const std::string& path, const std::optional<std::string>& job,
                                const ReadFile& read_file);
/// The same for the files of `options`. A model that lacks a machine's levels takes them from
/// `options.normal`, and then also fails like learn_levels().
Result<TrainedModel> load_model(const PredictOptions& options, const PredictIo& io);

/// Fails if the model cannot follow `coverage` or `known`. Errors name its file.
Status check_options(const PredictOptions& options, const ModelCard& card);

/// Fails if `options.alarms` needs a threshold, and there is none.
Status check_alarms(const PredictOptions& options, const ModelCard& card,
                    std::optional<double> threshold);

/// Writes a prediction for each sample. Tables are read while they arrive: each line gives its
/// output immediately. An invalid line causes a warning and a line of empty fields, and the exit
/// code is Data. The exit code is Configuration if the model cannot be used.
ExitCode predict(const PredictOptions& options, const PredictIo& io);

}  // namespace signet
