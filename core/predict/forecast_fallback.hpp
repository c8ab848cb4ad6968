#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "core/data/spec.hpp"
#include "core/input/stream.hpp"
#include "core/predict/predictor.hpp"

namespace signet {

/// Compares a model's forecasts of changes with the values that follow them. While the model's
/// error over the last week is more than 1.3 times that of the last value, the last value is the
/// answer. Each target of each group is judged separately.
class ForecastFallback {
 public:
  explicit ForecastFallback(const SeriesSpec& series);

  /// The number of recent rows that the answer for a row depends on, about; 0 for other models.
  static std::uint64_t rows_remembered(const SeriesSpec& series);

  /// Takes the next predictions of a stream, and returns how many of them it has changed. Does
  /// nothing for other models.
  std::size_t apply(Predictions& predictions, std::span<const SamplePlace> places);

 private:
  struct Pair {
    float model, last;
  };

  /// The recent forecasts of one target.
  class Record {
   public:
    /// `now` is a time or a number of rows, and `truth` the value then.
    void judge(std::int64_t now, float truth, std::int64_t ahead, std::size_t day_rows);
    void expect(std::int64_t due, Pair answers);
    bool model_is_worse() const;

   private:
    struct Waiting {
      std::int64_t due;
      Pair answers;
    };
    void add_errors(Pair errors);

    std::deque<Waiting> waiting_;
    std::deque<Pair> errors_;
    double model_sum_ = 0, last_sum_ = 0;
    std::int64_t before_ = INT64_MIN / 2, step_ = INT64_MAX;  // the previous row, and its distance
    std::size_t day_ = 0;                                     // the errors of a day
  };

  bool by_rows_;
  std::int64_t ahead_;
  std::size_t rows_per_day_;
  std::map<std::string, std::vector<Record>> groups_;
};

}  // namespace signet
