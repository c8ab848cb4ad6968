#include "cli/init/fast_logs.hpp"

#include <algorithm>
#include <bit>
#include <map>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "core/data/derived/statistics.hpp"

namespace signet {
namespace fast_logs_detail {

constexpr double kSlowRowsPerS = 1.5, kFastRowsPerS = 4;
constexpr double kWindowS = 2;
constexpr std::size_t kWindowRowsMax = 2048;
constexpr std::size_t kSignalRowsMin = 100;

/// The mean number of successive rows of a series with one label.
std::size_t rows_per_label(const TableSurvey& survey, const ColumnUses& uses, std::size_t label) {
  std::map<std::string_view, std::string_view> last;
  std::size_t spells = 0;
  for (std::size_t row = 0; row < survey.rows; ++row) {
    const auto series = uses.times.series;
    const std::string_view name = survey.columns[label].cells[row];
    const auto [before, is_first] =
        last.try_emplace(series ? std::string_view(survey.columns[*series].cells[row]) : "", name);
    if (std::exchange(before->second, name) != name || is_first) ++spells;
  }
  return survey.rows / std::max<std::size_t>(spells, 1);
}

}  // namespace fast_logs_detail

std::size_t prediction_step(std::size_t rows, const TableTimes& times) {
  using namespace fast_logs_detail;
  const bool is_fast =
      times.rows_per_s ? *times.rows_per_s > kSlowRowsPerS : rows >= kSignalRowsMin;
  return is_fast ? training_step(rows) : 1;
}

std::string window_advice(const InitCommand& command, const TableSurvey& survey,
                          const ColumnUses& uses) {
  using namespace fast_logs_detail;
  const double pace = uses.times.rows_per_s.value_or(0);
  if (pace < kFastRowsPerS || command.window > 0 || command.anomalies || command.forecasts() ||
      !command.has_task())
    return "";
  std::size_t rows = std::clamp(std::bit_ceil(static_cast<std::size_t>(kWindowS * pace)),
                                kStatisticsRowsMin, kWindowRowsMax);
  // Most windows must have one label. Rows whose labels change at once are events, not a signal.
  for (const std::size_t label : uses.with(ColumnUse::Label))
    rows = std::min(rows, std::bit_floor(rows_per_label(survey, uses, label) / 2));
  if (rows < kStatisticsRowsMin) return "";
  return fmt::format(
      "the log has {:.0f} rows a second, and the job judges each row alone; for motions or "
      "vibrations, add --window {}, which also needs fewer predictions",
      pace, rows);
}

}  // namespace signet
