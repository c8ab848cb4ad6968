#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "agent/follow/live_error.hpp"
#include "core/platform/wall_clock.hpp"
#include "core/predict/forecasts/forecast_steps.hpp"
#include "core/predict/predictor.hpp"

namespace signet {

/// Sums the errors of a forecast of changes at its main steps, and those of the trivial answers,
/// over the current day and the last seven days that had true values.
class RecentErrors {
 public:
  /// The errors of an earlier model with the same outputs stay.
  void use(const ModelCard& card);

  /// Takes the next answers. Old rows are predicted again for the forecasts that they have left
  /// open. Their own values only count if they are known to be later than all that were counted or
  /// trained on. Rows without a date have the time of `clock`.
  /// Returns the number of rows whose values were compared.
  std::size_t add(const Predictions& predictions, std::span<const SamplePlace> places, bool are_old,
                  const WallClock& clock);

  /// None until a value was compared.
  std::optional<LiveError> of(const std::string& group, std::size_t target) const;
  std::optional<LiveError> of_all() const;

  /// One line of JSON.
  std::string state() const;
  /// Takes the state() of an earlier process with the same outputs. Returns false if it is invalid.
  bool restore(std::string_view state);

 private:
  /// The answer, the last value, yesterday and last week.
  using Answers = std::array<float, 4>;
  /// The sums of their absolute errors, and then their number.
  using Sums = std::array<double, 5>;
  struct Group {
    std::map<std::int64_t, std::vector<Sums>> days;  ///< for each main output
    std::optional<std::int64_t> until_ms;            ///< by dated_ms()
    std::vector<AwaitedValues<Answers>> awaited;
  };

  bool counts(const Group& group, std::optional<std::int64_t> ms, bool is_old) const;
  std::vector<Sums>& sums_of_day(Group& group, std::int64_t utc_ms) const;
  static void add_sums(const Group& group, std::size_t first, std::size_t stride, LiveError& total);
  std::optional<LiveError> mean_of(LiveError total) const;

  SeriesSpec series_;
  std::string outputs_;  // see outputs_key()
  std::vector<MainOutput> main_;
  std::size_t targets_ = 0;
  std::optional<std::int64_t> trained_until_ms_;
  std::int64_t until_s_ = 0;
  std::map<std::uint32_t, Group> groups_;  // by group_key()
};

}  // namespace signet
