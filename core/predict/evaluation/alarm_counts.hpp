#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "core/predict/answer_stream.hpp"

namespace signet {

/// The alarms on tables, compared with the truth. An event is a stretch of a group's samples that
/// are labelled as faults. Samples without a label only continue alarms and events.
struct AlarmCounts {
  bool has_labels = false;                             ///< otherwise all samples count as normal
  std::uint64_t normal_samples = 0, normal_above = 0;  ///< and those above the threshold
  std::uint64_t faulty_samples = 0, faulty_above = 0;
  /// The chance that a faulty sample scores higher than a normal one; none without both kinds.
  std::optional<double> auc = {};
  std::uint64_t alarms = 0;
  std::uint64_t false_alarms = 0;  ///< whose anomalies are normal samples, and none a fault
  std::uint64_t events = 0, events_found = 0;  ///< and those with an anomaly
  std::vector<std::string> remarks = {};       ///< about a table of periods
};

/// One sample of count_alarms().
struct JudgedSample {
  const std::string& file;
  const SamplePlace& place;
  double score;
  const AlarmState& alarm;
  bool is_fault;
};
using JudgedSampleVisitor = std::function<void(const JudgedSample&)>;

/// Predicts the tables like the command `predict`. The column `labels` has 0 for a normal
/// row and another number for a fault; `labels` may also be the path of a table of periods. Fails
/// like stream_samples() and LogPeriods, and with Mismatch or Malformed if the column is an input
/// of the model, or has words or no labels.
Result<AlarmCounts> count_alarms(Predictor& predictor, const AnswerOptions& options,
                                 const Sources& sources, const std::optional<std::string>& labels,
                                 const DataFiles& files, const JudgedSampleVisitor& visit = {});

}  // namespace signet
