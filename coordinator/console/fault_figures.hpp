// Nearly all samples of a job for faults are normal, so its accuracy is near 100 % whatever the
// model has learned. People get its false alarms instead, and pipes keep the accuracy.
#pragma once

#include <string>

#include "core/predict/evaluation/quality.hpp"

namespace signet {

/// How the scores of a result are written.
enum class ScoreStyle {
  Usual,
  FalseAlarms,  ///< in 1,000 samples, which are all normal
  Mistakes,     ///< in 1,000 samples, among which there may be faults
};

/// The measure for people. `result` is a Quality or a RunResult.
template <typename Figures>
ScoreStyle measure_of(const Figures& result) {
  if (!result.is_of_faults) return ScoreStyle::Usual;
  constexpr double kAll = 1 - 1e-9;  // The shares are sums with weights.
  const bool all_are_normal = result.false_alarms.in_1000 && result.trivial.accuracy >= kAll;
  return all_are_normal ? ScoreStyle::FalseAlarms : ScoreStyle::Mistakes;
}

/// Such as "1.5" or "under 0.1".
std::string per_1000_text(double in_1000);
/// The same for the samples that an `accuracy` gets wrong.
std::string wrong_in_1000(double accuracy);
/// "false alarms" or "mistakes". `measure` is not Usual.
const char* noun_of(ScoreStyle measure);

/// Such as "0 of 3,240".
std::string false_alarms_count_text(const FalseAlarms& alarms);

}  // namespace signet
