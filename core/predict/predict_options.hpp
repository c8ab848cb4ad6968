#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/config/command_line.hpp"
#include "core/predict/predict.hpp"

namespace signet {

inline constexpr const char* kFalseAlarmsHelp =
    "Fraction of normal samples that may be flagged as anomalies; default: 1%";
inline constexpr const char* kFixedThresholdHelp =
    "Keep the anomaly threshold fixed instead of adapting it to recent scores";
inline constexpr const char* kNormalHelp =
    "Calibrate the anomaly scores and threshold on this file of normal data";

inline constexpr const char* kCoverageHelp =
    "Add prediction intervals that contain this share of the true values, such as 80%";

/// The options as texts, before they are checked.
struct PredictArguments {
  PredictOptions options;
  std::optional<std::string> false_alarms;
  std::vector<std::string> data;
  std::optional<std::string> coverage = {};
};

/// Adds the command `predict` to a CLI11 parser. A template, because core/predict does not include
/// CLI11 and two programs have this command.
template <typename App>
App* add_predict(App& app, PredictArguments& into) {
  PredictOptions& options = into.options;
  auto* predict =
      app.add_subcommand("predict", "Run a model on data and print one prediction per sample.");
  predict->add_option("model", options.model, "Trained model (.safetensors)")
      ->required()
      ->type_name("MODEL");
  predict
      ->add_option("data", into.data,
                   "Files, folders or patterns, as for training; default: - (standard input)")
      ->type_name("DATA");
  predict->add_flag("--json", options.json, "Print JSON Lines instead of CSV");
  predict->add_flag("--probabilities", options.all_probabilities,
                    "Print the probability of every class");
  predict->add_option("--coverage", into.coverage, kCoverageHelp)->type_name("SHARE");
  predict
      ->add_option("--known", options.known, "Table with later values of a forecast's known inputs")
      ->type_name("FILE");
  predict->add_option("--false-alarms", into.false_alarms, kFalseAlarmsHelp)->type_name("SHARE");
  predict->add_flag("--fixed-threshold", options.fixed_threshold, kFixedThresholdHelp);
  predict->add_option("--normal", options.normal, kNormalHelp)->type_name("FILE");
  predict->add_option("--job", options.job, "Job file, for models without layer metadata")
      ->type_name("JOB");
  return predict;
}

/// Checks the options. Fails with Malformed and a line "--option: error" for each error.
Result<PredictOptions> checked(const PredictArguments& arguments);

}  // namespace signet
