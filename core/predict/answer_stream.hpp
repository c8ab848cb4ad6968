#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/input/stream.hpp"
#include "core/predict/alarms/alarms.hpp"
#include "core/predict/dead_column_trial.hpp"
#include "core/predict/forecasts/forecast_fallback.hpp"
#include "core/predict/intervals/intervals.hpp"
#include "core/predict/predictor.hpp"

namespace signet {

struct AnswerOptions {
  std::optional<double> coverage = {};   ///< none: no intervals; see check_coverage()
  std::optional<double> threshold = {};  ///< none: no alarms; see find_threshold()
  bool fixed_threshold = false;
};

/// Turns the samples of an ordered log into the answers that users get: the network with its floor,
/// the blend with the trivial answer, intervals and alarms. An answer depends on the earlier
/// samples of its group, but not on how they were divided into calls.
class AnswerStream {
 public:
  AnswerStream() = default;
  AnswerStream(Predictor& predictor, const AnswerOptions& options) { use(predictor, options); }

  /// `predictor` must live until the next call. Alarms and the errors of the same outputs continue.
  void use(Predictor& predictor, const AnswerOptions& options);

  /// The number of recent rows that an answer depends on, except for its interval.
  static std::uint64_t rows_remembered(const SeriesSpec& series);

  /// `features` is [places.size(), inputs] in raw units.
  Predictions answer(std::vector<float> features, std::span<const SamplePlace> places);
  /// The same for the samples of `data` from `first` on.
  Predictions answer(const Dataset& data, std::size_t first, std::span<const SamplePlace> places);
  /// For samples that only later answers need. It saves the time for their intervals.
  Predictions recall(std::vector<float> features, std::span<const SamplePlace> places);

  /// See SampleSink::doubts(). A fault or an anomaly is never in doubt, because it may be what pins
  /// the sensor. The verdict "normal" always is, because no range of values is known to cover all
  /// faults. A sample in doubt must not be answered too, because the alarms have counted it.
  bool doubts(std::span<const float> inputs, const SamplePlace& place);

  Intervals& intervals() { return intervals_; }
  const Alarms& alarms() const { return alarms_; }

 private:
  Dataset samples_of(std::vector<float> features) const;
  Predictions without_intervals(const Dataset& data, std::size_t first,
                                std::span<const SamplePlace> places);

  Predictor* predictor_ = nullptr;
  ForecastFallback fallback_{SeriesSpec()};
  DeadColumnTrial trial_;
  Intervals intervals_;
  Alarms alarms_;
};

/// Successive answers for one file.
struct AnswerBatch {
  const std::string& file;
  std::span<const SamplePlace> places;
  std::span<const float> inputs;  ///< [samples, inputs], in their own units
  const Predictions& answers;
};

/// Visits the answers that `predict` gives for files. Unreadable rows are skipped.
class AnswerReader : public SampleSink {
 public:
  using Visit = std::function<void(const AnswerBatch&)>;

  AnswerReader(Predictor& predictor, const AnswerOptions& options, Visit visit);

  /// Visits the answers that a dead column may have falsified, too.
  void fill_dead_columns() { fills_dead_columns_ = true; }

  /// Fails like stream_samples().
  Status read(const Sources& sources, const DataFiles& files, bool wants_times = false) {
    wants_times_ = wants_times;
    return stream_samples(spec_, sources, files, *this);
  }

 protected:
  Status add(const std::string& file, std::vector<float> features,
             std::span<const SamplePlace> places) override;

 private:
  void add_history(std::vector<float>&& features, std::span<const SamplePlace> places) override;
  Status add_unreadable(const std::string& /*file*/, const Error& /*problem*/) override {
    return {};
  }
  const TrainedInputs* trained() const override { return trained_ ? &*trained_ : nullptr; }
  bool doubts(std::span<const float> inputs, const SamplePlace& place) override {
    return !fills_dead_columns_ && stream_.doubts(inputs, place);
  }
  bool wants_times() const override { return wants_times_; }

  bool wants_times_ = false, fills_dead_columns_ = false;
  DataSpec spec_;
  std::optional<TrainedInputs> trained_;
  AnswerStream stream_;
  Visit visit_;
};

}  // namespace signet
