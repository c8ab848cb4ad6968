#include "core/input/forecast_targets.hpp"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <utility>

#include "core/base/error.hpp"
#include "core/base/random.hpp"
#include "core/data/derived/changes.hpp"
#include "core/data/past_errors.hpp"
#include "core/data/settings/steps.hpp"
#include "core/input/series_clock.hpp"

namespace signet {

ForecastTargets::ForecastTargets(Reading& reading)
    : reading_(reading), spec_(reading.spec.series), steps_(steps_of(spec_)) {}

void ForecastTargets::add(const InputRow& row) {
  Series& series = series_[row.series];
  if (series.rows.empty()) series.group = group_key(row.group);
  ms_.push_back(row.series_ms.value_or(series.rows.empty() ? 0 : ms_[series.rows.back()]));
  timed_ += row.time ? 1 : 0;
  dated_ += row.time && SeriesClock::is_dated(*row.time) ? 1 : 0;
  series.rows.push_back(static_cast<std::uint32_t>(is_timed_.size()));
  series_rows_.push_back(static_cast<std::int64_t>(row.series_rows));
  is_timed_.push_back(row.time.has_value());
  ends_sample_.push_back(row.ends_sample && !row.problem);
}

std::int64_t ForecastTargets::usual_rows(std::int64_t span_ms) const {
  return span_ms / std::max<std::int64_t>(1, reading_.found.usual_interval_ms);
}

std::optional<std::uint32_t> ForecastTargets::row_ahead(Stretch stretch, std::size_t at,
                                                        std::int64_t step) const {
  const std::uint32_t last = stretch[at];
  const Stretch later = stretch.subspan(at + 1);
  if (spec_.ahead_rows > 0) {
    const std::uint32_t row = later[static_cast<std::size_t>(step) - 1];
    return series_rows_[row] == series_rows_[last] + step ? std::optional(row) : std::nullopt;
  }
  const auto nearest =
      row_near(later, ms_[last] + step, std::min(reading_.found.usual_interval_ms, step),
               usual_rows(step) - 1);
  return nearest && is_timed_[last] ? std::optional(later[*nearest]) : std::nullopt;
}

/// The place in `rows` of the first row that is nearest to `ms`, if less than half a span away.
/// In a log without gaps, it is at `guess`, which saves the search.
std::optional<std::size_t> ForecastTargets::row_near(Stretch rows, std::int64_t ms,
                                                     std::int64_t span_ms,
                                                     std::int64_t guess) const {
  const auto first_from = [&](std::int64_t from) {
    if (guess > 0 && guess < std::ssize(rows)) {
      const auto guessed = rows.begin() + static_cast<std::ptrdiff_t>(guess);
      if (ms_[*guessed] >= from && ms_[*(guessed - 1)] < from) return guessed;
    }
    return std::ranges::lower_bound(rows, from, {}, [&](std::uint32_t row) { return ms_[row]; });
  };
  const auto distance = [&](auto row) { return std::abs(ms_[*row] - ms); };
  auto nearest = first_from(ms);
  if (nearest != rows.begin() &&
      (nearest == rows.end() || distance(nearest - 1) < distance(nearest)))
    nearest = first_from(ms_[*(nearest - 1)]);
  if (2 * distance(nearest) >= span_ms || !is_timed_[*nearest]) return std::nullopt;
  return static_cast<std::size_t>(nearest - rows.begin());
}

/// The distance from the last row of `past` to the one at the time `ms`; 0 if there is none.
std::uint32_t ForecastTargets::rows_back(Stretch past, std::int64_t ms) const {
  const auto row = row_near(past, ms, reading_.found.usual_interval_ms,
                            std::ssize(past) - 1 - usual_rows(ms_[past.back()] - ms));
  return row ? static_cast<std::uint32_t>(past.size() - 1 - *row) : 0;
}

/// Sets the targets of all steps, unless too many are missing.
bool ForecastTargets::find_values(Stretch stretch, std::size_t at) {
  const std::span<float> own = own_, values = values_;
  const std::size_t width = values.size() / steps_.size();
  const auto is_missing_value = [](float value) { return std::isnan(value); };
  std::size_t missing = 0;
  for (std::size_t step = 0, before = 0; step < steps_.size(); ++step) {
    const auto row = row_ahead(stretch, at, steps_[step]);
    if (!row || std::ranges::any_of(own.subspan(*row * width, width), is_missing_value)) {
      if (step > 0 && step + 1 < steps_.size() && ++missing <= steps_.size() / 10) continue;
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

std::optional<SamplePeriod> ForecastTargets::sample_at(Stretch stretch, std::size_t at,
                                                       std::uint32_t group) {
  const bool is_dated = dated_ > 0 && dated_ == timed_;
  const auto moment = [&](std::uint32_t row) { return is_dated ? ms_[row] : std::int64_t{row}; };
  const std::uint32_t last = stretch[at];
  if (at + 1 < spec_.rows_needed() ||
      at + std::max<std::size_t>(1, spec_.ahead_rows) >= stretch.size() || !ends_sample_[last] ||
      mix(static_cast<std::uint64_t>(moment(last)), 1) % one_in_ > 0)
    return std::nullopt;
  if (!find_values(stretch, at)) {
    // The future of the newest rows is not known yet.
    lacking_ += ms_[last] + spec_.ahead_ms <= ms_[stretch.back()] ? 1 : 0;
    return std::nullopt;
  }
  const std::uint32_t row = *row_ahead(stretch, at, steps_.back());
  const Stretch past = stretch.first(at + 1);
  ++samples_;
  return SamplePeriod{.first = moment(stretch[at + 1 - std::min(at + 1, spec_.rows)]),
                      .last = moment(row),
                      .rows_to_yesterday = rows_back(past, ms_[row] - kMsPerDay),
                      .rows_to_last_week = rows_back(past, ms_[row] - 7 * kMsPerDay),
                      .group = group,
                      .made_ms = is_dated ? std::optional(ms_[last]) : std::nullopt};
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

std::size_t ForecastTargets::start(std::vector<float> own) {
  constexpr std::uint64_t kValuesMax = 1U << 22U;
  own_ = std::move(own);
  values_.resize(steps_.size() * (own_.size() / ms_.size()));
  // Neighbouring curves are nearly equal. With powers of two, a longer log keeps a subset.
  while (spec_.is_curve() && std::uint64_t{ms_.size()} * values_.size() > one_in_ * kValuesMax)
    one_in_ *= 2;
  return static_cast<std::size_t>(one_in_);
}

std::optional<SamplePeriod> ForecastTargets::next(std::uint32_t number) {
  auto& [group, rows, at, first, end] = series_[number];
  if (at == end) {
    first = end++;
    while (end < rows.size() && ms_[rows[end]] >= ms_[rows[end - 1]]) ++end;
  }
  return sample_at(Stretch(rows).subspan(first, end - first), at++ - first, group);
}

Status ForecastTargets::finish(const std::string& file) {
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
  return {};
}

}  // namespace signet
