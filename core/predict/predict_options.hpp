#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/config/command_line.hpp"
#include "core/config/command_parser.hpp"
#include "core/predict/predict.hpp"

namespace signet {

inline constexpr const char* kFalseAlarmsHelp =
    "Fraction of normal samples that may be flagged as anomalies; default: alarms.false_alarms of "
    "the job, or 1%";
inline constexpr const char* kFixedThresholdHelp =
    "Keep the anomaly threshold fixed instead of adapting it to recent scores";
inline constexpr const char* kNormalHelp =
    "File of normal data, which calibrates an anomaly model, or gives the coordinator's model of a "
    "job for faults its levels";

inline constexpr const char* kCoverageHelp =
    "Add prediction intervals that contain this share of the true values, such as 80%";

inline constexpr const char* kEncodingHelp =
    "Encoding of logs that have no byte order mark, such as windows-1252; default: the model's "
    "data.encoding, or else UTF-8";

/// The options as texts, before they are checked.
struct PredictArguments {
  PredictOptions options;
  std::optional<std::string> false_alarms;
  std::vector<std::string> data;
  std::optional<std::string> coverage = {};
};

/// Adds the command `predict`, which two programs have. Inline, so that only they link the parser.
inline CommandOptions add_predict(CommandParser& parser, PredictArguments& into) {
  PredictOptions& options = into.options;
  auto predict = parser.add("predict", "Run a model on data and print one prediction per sample.");
  predict.required("model", options.model, "MODEL", "Trained model (.safetensors)");
  predict.list("data", into.data, "DATA",
               "Files, folders or patterns, as for training; default: - (standard input)");
  predict.flag("--json", options.json, "Print JSON Lines instead of CSV");
  predict.flag("--last", options.last, "Print only the newest prediction of each group");
  predict.flag(
      "--alarms", options.alarms,
      "Print one line for each alarm of a model of anomalies or faults, with the times that "
      "`signet label` takes; a followed log gets one for its start and one for its end");
  predict.exclude("--alarms", "--last");
  predict.flag("--probabilities", options.all_probabilities,
               "Print the probability of every class");
  predict.option("--coverage", into.coverage, "SHARE", kCoverageHelp);
  predict.option("--known", options.known, "FILE",
                 "Table with later values of a forecast's known inputs");
  predict.option("--false-alarms", into.false_alarms, "SHARE", kFalseAlarmsHelp);
  predict.flag("--fixed-threshold", options.fixed_threshold, kFixedThresholdHelp);
  predict.option("--normal", options.normal, "FILE", kNormalHelp);
  predict.option("--encoding", options.encoding, "NAME", kEncodingHelp);
  predict.option("--job", options.job, "JOB", "Job file, for models without layer metadata");
  return predict;
}

/// Checks the options. Fails with Malformed and a line "--option: error" for each error.
Result<PredictOptions> checked(const PredictArguments& arguments);

}  // namespace signet
