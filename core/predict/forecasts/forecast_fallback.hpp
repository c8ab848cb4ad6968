#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "core/data/settings/spec.hpp"
#include "core/input/stream.hpp"
#include "core/predict/forecasts/forecast_steps.hpp"
#include "core/predict/predictor.hpp"

namespace signet {

/// Compares a model's forecasts of changes with the values that follow them. While the model's
/// error over the last week is more than 1.3 times that of the last value, the last value is the
/// answer. With data.drift, the last value or yesterday's gets a weight that rises with that ratio.
/// Each target of each group is judged separately, and so is each main step; other steps follow the
/// next main step.
class ForecastFallback {
 public:
  explicit ForecastFallback(SeriesSpec series);

  /// The number of recent rows that the answer for a row depends on, about; 0 for other models.
  static std::uint64_t rows_remembered(const SeriesSpec& series);

  /// Takes the next predictions of a stream, and returns how many of them it has replaced. Does
  /// nothing for other models.
  std::size_t apply(Predictions& predictions, std::span<const SamplePlace> places);

 private:
  /// Of the model, the last value and yesterday's.
  using Answers = std::array<float, 3>;

  /// The recent forecasts of one output.
  class Record {
   public:
    explicit Record(std::int64_t ahead) : awaited_(ahead) {}

    /// Takes the answers at `now`, a time or a number of rows. The last value is the truth then.
    void add(std::int64_t now, Answers answers, std::size_t day_rows);
    /// Changes the model's answer, and says how.
    ForecastSource combine(bool blends, Answers& answers) const;

   private:
    void add_errors(Answers errors);

    AwaitedValues<Answers> awaited_;
    std::deque<Answers> errors_;
    std::array<double, 3> sums_{};
    std::size_t day_ = 0;  // the errors of a day
  };

  SeriesSpec series_;
  std::map<std::string, std::vector<Record>> groups_;
};

}  // namespace signet
