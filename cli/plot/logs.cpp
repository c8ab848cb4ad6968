#include "cli/plot/logs.hpp"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include <fmt/format.h>

#include "core/predict/forecasts/forecast_steps.hpp"

namespace signet::plot {

Log::Log(const PlotInput& input, const std::string& file, const SamplePlace& first)
    : board_(input.board), group_(first.group) {
  if (board_.empty() && input.sources && input.sources->files.size() > 1) first_file_ = file;
}

Moment Log::advance(const std::string& file, const SamplePlace& place) {
  if (!first_file_.empty()) last_file_ = file;
  // The rows of a series are counted anew after a gap.
  const std::size_t before = std::exchange(series_rows_, place.series_rows);
  const std::size_t rows = series_rows_ > before ? series_rows_ - before : series_rows_;
  const bool is_first = last_.row == 0;
  last_.row += static_cast<double>(std::max<std::size_t>(1, rows));
  if (!place.series_ms) return last_;
  const Clock clock = dated_ms(place) ? Clock::Dates : Clock::Elapsed;
  if (std::exchange(clock_, clock) != clock && !is_first) has_changed_clock_ = true;
  last_.ms = static_cast<double>(*place.series_ms);
  offset_ms_.reset();
  if (place.time && place.time->has_offset) offset_ms_ = place.time->offset_ms;
  return last_;
}

std::string Log::name() const {
  return joined_names({board_,
                       first_file_ == last_file_ ? first_file_ : first_file_ + " to " + last_file_,
                       group_});
}

Axis Log::axis(Range range, Clock clock) const {
  if (clock == Clock::None) return count_axis(range, "row");
  if (clock == Clock::Elapsed) return duration_axis(range, "time since the first row");
  if (!offset_ms_) return date_axis(range, 0, "time");
  const int minutes = std::abs(*offset_ms_) / 60'000;
  return date_axis(range, *offset_ms_,
                   fmt::format("time (UTC{}{:02}:{:02})", *offset_ms_ < 0 ? '-' : '+', minutes / 60,
                               minutes % 60));
}

std::string joined_names(const std::vector<std::string>& names) {
  std::string text;
  for (const std::string& name : names)
    if (!name.empty()) text += (text.empty() ? "" : ", ") + name;
  return text;
}

}  // namespace signet::plot
