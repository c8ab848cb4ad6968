#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/input/stream.hpp"
#include "core/predict/predictor.hpp"

namespace signet {

/// Compares the scores of a stream with the threshold, and joins anomalies to alarms. Each group
/// has its own state, of about 2 KiB.
///
/// With running inputs, the threshold is higher in the first rows of a series, whose means scatter
/// more. Unless it is fixed, it also rises with the median of the recent scores, to at most ten
/// times its start. It does not follow scores far above it while logarithms are unusual.
class Alarms {
 public:
  /// The share of normal samples above the base score, unless the user or the job gives another.
  /// The agent's watcher flags fewer, because each of its alarms needs an answer.
  static constexpr double kFalseAlarms = 0.01, kWatcherFalseAlarms = 0.005;
  /// The threshold follows this number of scores. An alarm ends after kQuietSamples normal ones.
  static constexpr std::size_t kRecentScores = 250, kQuietSamples = 30;

  /// `threshold` is from find_threshold(). Without one, apply() does nothing. Alarms and recent
  /// scores continue with another model, for a pipe, which cannot be predicted again.
  void use(const ModelCard& card, std::optional<double> threshold, bool is_fixed);

  /// The number of recent rows that the threshold for a row depends on; 0 without running inputs.
  static std::uint64_t rows_remembered(const SeriesSpec& series);

  /// The threshold before it has followed any score, for this row of a series.
  double starting_threshold(std::size_t series_rows) const {
    return least_.value_or(0) * early_factor(series_rows);
  }
  /// Takes the next predictions of a stream, and sets their `alarms`.
  void apply(Predictions& predictions, std::span<const SamplePlace> places);
  /// Takes the next score of the stream only if it is no anomaly. False without a threshold.
  bool add_if_normal(double score, const SamplePlace& place);

 private:
  struct Group {
    std::vector<float> recent, sorted;  ///< a ring of scores, and the same in ascending order
    std::size_t next = 0;
    std::size_t quiet = kQuietSamples;  ///< since the last anomaly, at most kQuietSamples
    std::vector<double> blame;          ///< of each of names_, during an alarm
  };

  double early_factor(std::size_t series_rows) const;
  Group& group_of(const SamplePlace& place);
  /// The threshold for the group's next score.
  double threshold_of(const Group& group, const SamplePlace& place) const;
  /// False if the threshold must not follow this score; `parts` are those of the columns.
  bool may_be_drift(double score, double threshold, std::span<const float> parts) const;
  void remember(Group& group, double score) const;
  static AlarmPhase advance(Group& group, bool is_anomaly);
  void add_blame(Group& group, std::span<const float> parts) const;
  std::vector<std::string> causes(const Group& group) const;

  std::optional<double> least_;  // the threshold while the scores are as usual
  bool follows_ = false;
  double usual_ = 0, factor_ = 0;  // the normal median, and the threshold per recent median
  double span_ = 0;
  std::vector<std::string> names_;       // the user's columns
  std::vector<std::size_t> name_of_;     // for each of the model's columns
  std::vector<std::size_t> logarithms_;  // among these
  std::map<std::string, Group> groups_;
};

}  // namespace signet
