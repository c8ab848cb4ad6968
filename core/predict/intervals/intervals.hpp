#pragma once

#include <cmath>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/predict/forecasts/forecast_steps.hpp"
#include "core/predict/intervals/error_rows.hpp"
#include "core/predict/predictor.hpp"

namespace signet {

inline constexpr double kCoverageMin = 0.5, kCoverageMax = 0.99;
inline constexpr const char* kMoreErrorsRemedy =
    "lower --coverage, provide more past readings, or use a model file that a board saved after "
    "training with evaluate.holdout set";

/// Fails with Mismatch or Missing, naming the file `path`, if the model can never have intervals
/// that hold this share of the true values.
Status check_coverage(const ModelCard& card, double coverage, const std::string& path);

/// Gives the outputs of a regression intervals from past errors, by the ranks of split conformal
/// prediction: of n errors, those at (n + 1) (1 - coverage) / 2 from each end.
///
/// It starts from the model's held-out errors. A forecast of changes adds those that its stream
/// reveals, except on values that it was trained on, and uses the last four weeks' errors of the
/// same group, step and time of day. If these are too few, it adds neighbouring hours.
class Intervals {
 public:
  /// Without a coverage, the other methods do nothing. The errors of an earlier model with the same
  /// outputs stay, if they have dates.
  void use(const ModelCard& card, std::optional<double> coverage);

  /// Takes the next answers of a stream, and sets their `low` and `high`, which include the answer.
  /// They are NaN while there are too few errors. Only a forecast of changes needs `places`.
  void apply(Predictions& predictions, std::span<const SamplePlace> places);
  /// Only collects the errors.
  void learn(const Predictions& predictions, std::span<const SamplePlace> places);

  /// The errors with dates.
  PastErrors errors() const;
  /// Takes errors of the same outputs, such as the errors() of an earlier process.
  void add_rows(const PastErrors& errors);

 private:
  struct Forecast {
    std::int64_t key;  ///< of its row
    std::optional<std::int64_t> ms;
    float value;
  };
  struct Group {
    ErrorRows rows;  ///< with the keys of key_of()
    std::vector<AwaitedValues<Forecast>> awaited;
    std::optional<std::int64_t> last_key;
  };
  struct Bounds {
    float below, above;
  };
  /// Successive samples mostly have the same errors, which need not be ranked again.
  struct Ranked {
    std::vector<float> errors = {};
    Bounds bounds = {NAN, NAN};
  };

  std::int64_t key_of(std::optional<std::int64_t> ms);
  Group& add_sample(const Predictions& predictions, std::size_t sample, const SamplePlace& place);
  Bounds bounds_of(std::vector<float> errors) const;
  void rank_errors(const Group& group, std::optional<std::int64_t> ms);
  void set_bounds(std::size_t sample, Predictions& into) const;

  std::optional<double> coverage_;
  SeriesSpec series_;
  std::string outputs_;  // see outputs_key()
  std::vector<MainOutput> main_;
  std::vector<Ranked> ranked_;  // for each of main_, at the last sample
  std::vector<float> near_;     // only saves allocations
  std::optional<std::int64_t> trained_until_ms_;
  std::vector<bool> rests_at_zero_;
  std::size_t rows_max_ = 0;
  std::int64_t undated_ = INT64_MIN / 2;  // the last key of a row without a date
  std::map<std::uint32_t, Group> groups_;
};

/// Identifies the outputs of a forecast, so that errors of others are not mixed with its own.
std::string outputs_key(const DataSpec& data);

}  // namespace signet
