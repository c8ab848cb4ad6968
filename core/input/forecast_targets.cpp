#include "core/input/forecast_targets.hpp"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <utility>

#include "core/base/error.hpp"
#include "core/base/random.hpp"
#include "core/base/text.hpp"
#include "core/data/derived/changes.hpp"
#include "core/data/past_errors.hpp"
#include "core/data/settings/steps.hpp"
#include "core/input/series_clock.hpp"

namespace signet {

ForecastTargets::ForecastTargets(Reading& reading)
    : reading_(reading), spec_(reading.spec.series), steps_(steps_of(spec_)) {}

void ForecastTargets::add(const InputRow& row) {
  std::vector<std::uint32_t>& series = series_[row.series];
  const std::int64_t ms = row.series_ms.value_or(series.empty() ? 0 : rows_[series.back()].ms);
  timed_ += row.time ? 1 : 0;
  dated_ += row.time && SeriesClock::is_dated(*row.time) ? 1 : 0;
  series.push_back(static_cast<std::uint32_t>(rows_.size()));
  rows_.push_back({ms, static_cast<std::uint32_t>(row.series_rows), group_key(row.group),
                   row.time.has_value(), row.ends_sample && !row.problem});
}

std::optional<std::uint32_t> ForecastTargets::row_ahead(Stretch stretch, std::size_t at,
                                                        std::int64_t step) const {
  const Row& last = rows_[stretch[at]];
  const Stretch later = stretch.subspan(at + 1);
  if (spec_.ahead_rows > 0) {
    const std::uint32_t row = later[static_cast<std::size_t>(step) - 1];
    return rows_[row].series_rows == last.series_rows + step ? std::optional(row) : std::nullopt;
  }
  const auto nearest =
      row_near(later, last.ms + step, std::min(reading_.found.usual_interval_ms, step));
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
  const auto row = row_near(past, ms, reading_.found.usual_interval_ms);
  return row ? static_cast<std::uint32_t>(past.size() - 1 - *row) : 0;
}

/// Appends the targets of all steps, unless too many are missing.
bool ForecastTargets::add_values(Stretch stretch, std::size_t at, std::span<const float> own) {
  const std::size_t width = own.size() / rows_.size(), begin = futures_.values.size();
  const auto is_missing_value = [](float value) { return std::isnan(value); };
  futures_.values.resize(begin + futures_.width);
  const auto values = std::span(futures_.values).subspan(begin);
  std::size_t missing = 0;
  for (std::size_t step = 0, before = 0; step < steps_.size(); ++step) {
    const auto row = row_ahead(stretch, at, steps_[step]);
    if (!row || std::ranges::any_of(own.subspan(*row * width, width), is_missing_value)) {
      if (step > 0 && step + 1 < steps_.size() && ++missing <= steps_.size() / 10) continue;
      futures_.values.resize(begin);
      return false;
    }
    std::ranges::copy(own.subspan(*row * width, width), values.subspan(step * width).begin());
    for (std::size_t between = before + 1; between < step; ++between) {
      const float share = static_cast<float>(steps_[between] - steps_[before]) /
                          static_cast<float>(steps_[step] - steps_[before]);
      for (std::size_t i = 0; i < width; ++i)
        values[between * width + i] =
            std::lerp(values[before * width + i], values[step * width + i], share);
    }
    before = step;
  }
  interpolated_ += missing;
  return true;
}

/// The rows of a stretch are of one series, and their times do not go back.
void ForecastTargets::add_stretch(Stretch stretch, std::span<const float> own) {
  const bool is_dated = dated_ > 0 && dated_ == timed_;
  const auto moment = [&](std::uint32_t row) {
    return is_dated ? rows_[row].ms : std::int64_t{row};
  };
  for (std::size_t at = spec_.rows_needed() - 1;
       at + std::max<std::size_t>(1, spec_.ahead_rows) < stretch.size(); ++at) {
    const std::uint32_t last = stretch[at];
    if (!rows_[last].ends_sample || mix(static_cast<std::uint64_t>(moment(last)), 1) % one_in_ > 0)
      continue;
    if (!add_values(stretch, at, own)) {
      // The future of the newest rows is not known yet.
      lacking_ += rows_[last].ms + spec_.ahead_ms <= rows_[stretch.back()].ms ? 1 : 0;
      continue;
    }
    const std::uint32_t row = *row_ahead(stretch, at, steps_.back());
    const Stretch past = stretch.first(at + 1);
    futures_.periods[last] = {.first = moment(stretch[at + 1 - std::min(at + 1, spec_.rows)]),
                              .last = moment(row),
                              .rows_to_yesterday = rows_back(past, rows_[row].ms - kMsPerDay),
                              .rows_to_last_week = rows_back(past, rows_[row].ms - 7 * kMsPerDay),
                              .group = rows_[last].group,
                              .made_ms = is_dated ? std::optional(rows_[last].ms) : std::nullopt};
    futures_.places[last] = samples_++;
  }
}

std::string ForecastTargets::ahead_text() const {
  const std::string last = step_text(spec_, steps_.back());
  return spec_.is_curve() ? step_text(spec_, steps_.front()) + " to " + last : last;
}

Error ForecastTargets::no_samples(const std::string& file) const {
  const std::int64_t usual_ms = reading_.found.usual_interval_ms;
  const auto is_odd = [&](std::int64_t ms) { return ms % usual_ms != 0; };
  return error_in({file}, ErrorKind::Mismatch,
                  "0 samples, because no window has a target " + ahead_text() + " later",
                  spec_.ahead_ms > 0 && timed_ == 0
                      ? "no row has a valid time: correct data.time_column, or give data.ahead "
                        "as a number of rows"
                  : spec_.ahead_ms > 0 && usual_ms > 0 && std::ranges::any_of(steps_, is_odd)
                      ? "the rows are " + time_span_text(usual_ms) +
                            " apart: make data.ahead a multiple of this interval, or give more data"
                      : "give more data, or lower data.ahead",
                  Cause::NoSamples);
}

Result<Futures> ForecastTargets::find(const std::string& file, std::span<const float> own) {
  constexpr std::uint64_t kValuesMax = 1U << 22U;
  futures_.width = steps_.size() * (own.size() / rows_.size());
  futures_.periods.resize(rows_.size());
  futures_.places.assign(rows_.size(), Futures::kNone);
  // Neighbouring curves are nearly equal. With powers of two, a longer log keeps a subset.
  while (spec_.is_curve() && std::uint64_t{rows_.size()} * futures_.width > one_in_ * kValuesMax)
    one_in_ *= 2;
  const auto goes_back = [&](std::uint32_t a, std::uint32_t b) {
    return rows_[b].ms < rows_[a].ms;
  };
  for (const auto& [number, series] : series_)
    for (auto first = series.begin(); first != series.end();) {
      auto end = std::adjacent_find(first, series.end(), goes_back);
      if (end != series.end()) ++end;
      add_stretch({first, end}, own);
      first = end;
    }
  if (samples_ == 0) return no_samples(file);
  if (lacking_ > 0)
    reading_.remark(std::to_string(lacking_) + " of " + std::to_string(lacking_ + samples_) +
                    " windows have no target " + ahead_text() + " later, and give no sample");
  if (interpolated_ > 0)
    reading_.remark(std::to_string(interpolated_) + " of " +
                    std::to_string(std::uint64_t{samples_} * steps_.size()) +
                    " target values of the samples are missing, and are interpolated");
  reading_.found.notes.series += "; the targets are " + ahead_text() + " ahead";
  if (one_in_ > 1)
    reading_.found.notes.series += "; one sample in " + std::to_string(one_in_) + " is used";
  return std::move(futures_);
}

}  // namespace signet
