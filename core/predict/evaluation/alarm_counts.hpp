#pragma once

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/predict/answer_stream.hpp"
#include "core/predict/evaluation/alarm_tally.hpp"

namespace signet {

/// A sample that count_alarms() counts.
struct JudgedSample {
  const std::string& file;
  const SamplePlace& place;
  double score;             ///< for faults, their probability
  const AlarmState& alarm;  ///< only of anomalies
  bool is_fault;
  bool is_answered;                 ///< false if a dead column may hide a fault
  std::span<const float> readings;  ///< see reading_columns()
};

struct AlarmCounting {
  AnswerOptions answers = {};
  AlarmFinder::Rule rule = AlarmFinder::Rule::Exact;
  std::optional<std::string> labels = {};  ///< see read_true_faults()
  bool uses_marks = false;           ///< without `labels` and this, all samples count as normal
  std::optional<LogTime> from = {};  ///< earlier samples are not counted
  /// Further values of alarms.probability, or of alarms.false_alarms for an anomaly model.
  std::span<const double> sensitivities = {};
  std::function<void(const JudgedSample&)> visit = {};
};

/// Predicts the tables like the command `predict`, with a model of faults or an anomaly model with
/// a threshold. The counts with the model's own sensitivity come first, and then the further ones.
/// Fails like stream_samples() and read_true_faults().
Result<std::vector<AlarmCounts>> count_alarms(Predictor& predictor, const Sources& sources,
                                              const DataFiles& files,
                                              const AlarmCounting& counting);

}  // namespace signet
