#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <utility>
#include <vector>

#include "core/data/settings/spec.hpp"
#include "core/input/stream.hpp"

namespace signet {

/// The outputs of a regression whose errors are followed: [main steps, targets].
struct MainOutput {
  std::size_t output;
  std::int64_t ahead;  ///< its step
};
std::vector<MainOutput> main_outputs(const SeriesSpec& series, std::size_t outputs);

/// The place of a sample in its series, in the unit of the steps.
std::optional<std::int64_t> moment_of(const SeriesSpec& series, const SamplePlace& place);
/// The time of a sample as SamplePeriod has it; none if its row has no date.
std::optional<std::int64_t> dated_ms(const SamplePlace& place);
/// The time that a step of the sample's forecast is for, if known.
std::optional<WrittenTime> forecast_time_of(const SeriesSpec& series, const SamplePlace& place,
                                            std::size_t step);

/// The forecasts of one output and series that wait for their true values.
template <typename Forecast>
class AwaitedValues {
 public:
  explicit AwaitedValues(std::int64_t ahead) : ahead_(ahead) {}

  std::size_t size() const { return waiting_.size(); }

  /// Takes the moment of the next sample, and calls `judge` with each forecast for this moment.
  template <typename Judge>
  void arrive(std::int64_t now, const Judge& judge) {
    const std::int64_t step = now - std::exchange(before_, now);
    if (step <= 0) return waiting_.clear();
    // The smaller of two steps is no gap.
    const std::int64_t near = (std::min({ahead_, step, std::exchange(step_, step)}) - 1) / 2;
    for (; !waiting_.empty() && waiting_.front().first <= now + near; waiting_.pop_front())
      if (waiting_.front().first >= now - near) judge(waiting_.front().second);
  }

  /// Takes a forecast that was made at the last moment.
  void expect(Forecast forecast) {
    if (waiting_.size() < kWaitingMax) waiting_.emplace_back(before_ + ahead_, std::move(forecast));
  }

  static constexpr std::size_t kWaitingMax = 100'000;

 private:
  std::int64_t ahead_;
  std::deque<std::pair<std::int64_t, Forecast>> waiting_;   // with the moments that they are for
  std::int64_t before_ = INT64_MIN / 2, step_ = INT64_MAX;  // the last moment, and its distance
};

}  // namespace signet
