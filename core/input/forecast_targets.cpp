#include "core/input/forecast_targets.hpp"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <utility>

#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/data/changes.hpp"
#include "core/input/series_clock.hpp"

namespace signet {

void ForecastTargets::add(const InputRow& row) {
  std::vector<std::uint32_t>& series = series_[row.series];
  const std::int64_t ms = row.series_ms.value_or(series.empty() ? 0 : rows_[series.back()].ms);
  timed_ += row.time ? 1 : 0;
  dated_ += row.time && SeriesClock::is_dated(*row.time) ? 1 : 0;
  series.push_back(static_cast<std::uint32_t>(rows_.size()));
  rows_.push_back({ms, static_cast<std::uint32_t>(row.series_rows), row.time.has_value(),
                   row.ends_sample && !row.problem});
}

std::optional<std::uint32_t> ForecastTargets::row_ahead(Stretch stretch, std::size_t at) const {
  const Row& last = rows_[stretch[at]];
  const Stretch later = stretch.subspan(at + 1);
  if (spec_.ahead_rows > 0) {
    const std::uint32_t row = later[spec_.ahead_rows - 1];
    return rows_[row].series_rows == last.series_rows + spec_.ahead_rows ? std::optional(row)
                                                                         : std::nullopt;
  }
  const auto nearest = row_near(later, last.ms + spec_.ahead_ms,
                                std::min(reading_.usual_interval_ms, spec_.ahead_ms));
  return nearest && last.timed ? std::optional(later[*nearest]) : std::nullopt;
}

/// The place in `rows` of the first row that is nearest to `ms`, if less than half a span away.
std::optional<std::size_t> ForecastTargets::row_near(Stretch rows, std::int64_t ms,
                                                     std::int64_t span_ms) const {
  const auto first_from = [&](std::int64_t from) {
    return std::ranges::lower_bound(rows, from, {},
                                    [&](std::uint32_t row) { return rows_[row].ms; });
  };
  const auto distance = [&](auto row) { return std::abs(rows_[*row].ms - ms); };
  auto nearest = first_from(ms);
  if (nearest != rows.begin() &&
      (nearest == rows.end() || distance(nearest - 1) < distance(nearest)))
    nearest = first_from(rows_[*(nearest - 1)].ms);
  if (2 * distance(nearest) >= span_ms || !rows_[*nearest].timed) return std::nullopt;
  return static_cast<std::size_t>(nearest - rows.begin());
}

/// The distance from the last row of `past` to the one at the time `ms`; 0 if there is none.
std::uint32_t ForecastTargets::rows_back(Stretch past, std::int64_t ms) const {
  const auto row = row_near(past, ms, reading_.usual_interval_ms);
  return row ? static_cast<std::uint32_t>(past.size() - 1 - *row) : 0;
}

/// The rows of a stretch are of one series, and their times do not go back.
void ForecastTargets::shift_stretch(Stretch stretch, std::span<const float> own,
                                    std::span<float> ahead) {
  const std::size_t width = own.size() / rows_.size();
  const auto moment = [&](std::uint32_t row) {
    return dated_ > 0 && dated_ == timed_ ? rows_[row].ms : std::int64_t{row};
  };
  const auto is_missing_value = [](float value) { return std::isnan(value); };
  for (std::size_t at = spec_.rows_needed() - 1;
       at + std::max<std::size_t>(1, spec_.ahead_rows) < stretch.size(); ++at) {
    const std::uint32_t last = stretch[at];
    if (!rows_[last].ends_sample) continue;
    const auto row = row_ahead(stretch, at);
    if (!row || std::ranges::any_of(own.subspan(*row * width, width), is_missing_value)) {
      // The future of the newest rows is not known yet.
      lacking_ += rows_[last].ms + spec_.ahead_ms <= rows_[stretch.back()].ms ? 1 : 0;
      continue;
    }
    std::ranges::copy(own.subspan(*row * width, width), ahead.subspan(last * width).begin());
    const Stretch past = stretch.first(at + 1);
    periods_[last] = {moment(stretch[at + 1 - std::min(at + 1, spec_.rows)]), moment(*row),
                      rows_back(past, rows_[*row].ms - kMsPerDay),
                      rows_back(past, rows_[*row].ms - 7 * kMsPerDay)};
    ++samples_;
  }
}

std::string ForecastTargets::ahead_text() const {
  if (spec_.ahead_rows == 0) return time_span_text(spec_.ahead_ms);
  return counted(spec_.ahead_rows, "row");
}

Result<std::vector<SamplePeriod>> ForecastTargets::shift(const std::string& file,
                                                         std::vector<float>& targets) {
  const std::vector<float> own = std::exchange(targets, std::vector<float>(targets.size(), NAN));
  periods_.resize(rows_.size());
  const auto goes_back = [&](std::uint32_t a, std::uint32_t b) {
    return rows_[b].ms < rows_[a].ms;
  };
  for (const auto& [number, series] : series_)
    for (auto first = series.begin(); first != series.end();) {
      auto end = std::adjacent_find(first, series.end(), goes_back);
      if (end != series.end()) ++end;
      shift_stretch({first, end}, own, targets);
      first = end;
    }
  const std::int64_t usual_ms = reading_.usual_interval_ms;
  if (samples_ == 0)
    return error_in({file}, ErrorKind::Mismatch,
                    "0 samples, because no window has a target " + ahead_text() + " later",
                    spec_.ahead_ms > 0 && timed_ == 0
                        ? "no row has a valid time: correct data.time_column, or give data.ahead "
                          "as a number of rows"
                    : usual_ms > 0 && spec_.ahead_ms % usual_ms != 0
                        ? "the rows are " + time_span_text(usual_ms) +
                              " apart: make data.ahead a multiple of this, or give more data"
                        : "give more data, or lower data.ahead",
                    Cause::NoSamples);
  if (lacking_ > 0)
    reading_.remark(std::to_string(lacking_) + " of " + std::to_string(lacking_ + samples_) +
                    " windows have no target " + ahead_text() + " later, and give no sample");
  reading_.notes.series += "; the targets are " + ahead_text() + " ahead";
  return std::move(periods_);
}

}  // namespace signet
