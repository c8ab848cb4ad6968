#include "core/predict/intervals/intervals.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/base/check.hpp"
#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/data/settings/steps.hpp"
#include "core/predict/intervals/held_out_errors.hpp"

namespace signet {
namespace intervals_detail {

constexpr std::int64_t kDays = 28;

/// The number of errors with which the bounds have this rank, from 1.
std::size_t errors_for(double rank, double coverage) {
  return static_cast<std::size_t>(std::ceil(2 * rank / (1 - coverage) - 1 - 1e-9));
}
std::size_t errors_min(double coverage) {
  return errors_for(1, coverage);
}
/// The largest error alone is too erratic a bound.
std::size_t errors_wanted(double coverage) {
  return std::max<std::size_t>(kDays / 2, errors_for(1.4, coverage));
}

/// The value with this rank, from 1, interpolated. Reorders `values`.
float at_rank(std::vector<float>& values, double rank) {
  const double place = std::clamp(rank - 1, 0.0, static_cast<double>(values.size() - 1));
  const auto lower = values.begin() + static_cast<std::ptrdiff_t>(place);
  std::nth_element(values.begin(), lower, values.end());
  if (lower + 1 == values.end()) return *lower;
  return std::lerp(*lower, *std::min_element(lower + 1, values.end()),
                   static_cast<float>(place - std::floor(place)));
}

/// Four weeks, and the forecasts whose last step is still unknown.
std::size_t rows_kept(const SeriesSpec& series, double coverage) {
  if (series.derive != Derive::Changes) return SIZE_MAX;
  if (series.row_interval_ms == 0) return kErrorRowsMax;
  const std::int64_t period_ms = std::max(error_period_ms(series), series.row_interval_ms);
  const std::int64_t ahead_ms =
      series.ahead_ms + static_cast<std::int64_t>(series.ahead_rows) * series.row_interval_ms;
  const auto rows_in = [&](std::int64_t ms) {
    return static_cast<std::size_t>(std::min<std::int64_t>(ms / period_ms, kErrorRowsMax));
  };
  return std::max(rows_in(kDays * kMsPerDay), errors_wanted(coverage)) + rows_in(ahead_ms);
}

}  // namespace intervals_detail

Status check_coverage(const ModelCard& card, double coverage, const std::string& path) {
  if (!is_regression(card.model.loss))
    return error_in({path}, ErrorKind::Mismatch,
                    "is not a regression model, so it has no prediction intervals",
                    "leave out --coverage");
  if (card.forecasts_changes()) return {};
  const auto rows = card.held_out_errors.find(group_key(""));
  if (rows == card.held_out_errors.end())
    return error_in(
        {path}, ErrorKind::Missing,
        "does not store the prediction errors on held-out data, which are needed for intervals",
        "use a model file that a board saved after training with evaluate.holdout set in the job");
  const std::size_t needed = intervals_detail::errors_min(coverage);
  if (rows->second.size() >= needed) return {};
  return error_in({path}, ErrorKind::Missing,
                  "has prediction errors for only " +
                      counted(rows->second.size(), "held-out sample") +
                      ", but this coverage needs at least " + std::to_string(needed),
                  "lower --coverage, or train with more data or a higher evaluate.holdout");
}

std::string outputs_key(const DataSpec& data) {
  std::string key = steps_text(data.series) + " " + data.series.group_column;
  for (const std::string& target : data.target_columns) key += " " + target;
  return key;
}

void Intervals::use(const ModelCard& card, std::optional<double> coverage) {
  coverage_ = coverage;
  if (!coverage_) return;
  const std::string before = std::exchange(outputs_, outputs_key(card.data));
  const bool continues = before == outputs_ && card.forecasts_changes();
  const PastErrors earlier = continues ? errors() : PastErrors();
  // The open forecasts stay, because a pipe cannot be predicted again.
  if (!continues || series_ != card.data.series) groups_.clear();
  for (auto& [key, group] : groups_) group.rows = {};
  series_ = card.data.series;
  main_ = main_outputs(series_, card.model.outputs);
  ranked_.assign(main_.size(), {});
  trained_until_ms_ = card.trained_until_ms;
  rests_at_zero_ = card.rests_at_zero;
  rows_max_ = intervals_detail::rows_kept(series_, *coverage_);
  add_rows(card.held_out_errors);
  add_rows(earlier);
}

std::int64_t Intervals::key_of(std::optional<std::int64_t> ms) {
  return ms ? *ms / error_period_ms(series_) : ++undated_;
}

/// Known errors replace those that are there.
void Intervals::add_rows(const PastErrors& errors) {
  for (const auto& [key, rows] : errors) {
    Group& group = groups_[key];
    for (const ErrorRow& row : rows) {
      ErrorRow& own = group.rows.row(key_of(row.ms), row.ms, main_.size());
      for (std::size_t i = 0; i < main_.size(); ++i)
        if (!std::isnan(row.errors[i])) own.errors[i] = row.errors[i];
    }
    group.rows.keep_newest(rows_max_);
  }
}

PastErrors Intervals::errors() const {
  PastErrors errors;
  for (const auto& [name, group] : groups_)
    if (auto rows = group.rows.dated(); !rows.empty()) errors[name] = std::move(rows);
  return errors;
}

/// An error that is known stays, so that rows may be predicted again.
Intervals::Group& Intervals::add_sample(const Predictions& predictions, std::size_t sample,
                                        const SamplePlace& place) {
  Group& group = groups_[group_key(place.group)];
  if (place.begins_series || group.awaited.empty()) {
    group.awaited.clear();
    for (const MainOutput& each : main_) group.awaited.emplace_back(each.ahead);
    group.last_key.reset();
  }
  const auto now = moment_of(series_, place), ms = dated_ms(place);
  if (!now) return group;
  const bool was_trained_on = ms && trained_until_ms_ && *ms <= *trained_until_ms_;
  const std::int64_t key = key_of(ms);
  const bool is_kept = std::exchange(group.last_key, key) != key;
  const std::size_t first = sample * (predictions.outputs.size() / predictions.samples);
  for (std::size_t i = 0; i < main_.size(); ++i) {
    const std::size_t at = first + main_[i].output;
    group.awaited[i].arrive(*now, [&](const Forecast& forecast) {
      const float error = predictions.last_values[at] - forecast.value;
      if (was_trained_on || !std::isfinite(error)) return;
      ErrorRow& row = group.rows.row(forecast.key, forecast.ms, main_.size());
      if (std::isnan(row.errors[i])) row.errors[i] = error;
    });
    if (is_kept) group.awaited[i].expect({key, ms, predictions.outputs[at]});
  }
  group.rows.keep_newest(rows_max_);
  return group;
}

Intervals::Bounds Intervals::bounds_of(std::vector<float> errors) const {
  using namespace intervals_detail;
  if (errors.size() < errors_min(*coverage_)) return {NAN, NAN};
  const auto ranks = static_cast<double>(errors.size() + 1);
  const double rank = ranks * (1 - *coverage_) / 2;
  return {std::min(0.0F, at_rank(errors, rank)), std::max(0.0F, at_rank(errors, ranks - rank))};
}

void Intervals::rank_errors(const Group& group, std::optional<std::int64_t> ms) {
  const std::size_t wanted = intervals_detail::errors_wanted(*coverage_);
  for (std::size_t i = 0; i < main_.size(); ++i) {
    near_.clear();
    const auto add = [this, i](const ErrorRow& row) {
      if (!std::isnan(row.errors[i])) near_.push_back(row.errors[i]);
    };
    group.rows.visit_nearest(ms, add, [&] { return near_.size() < wanted; });
    if (near_ != ranked_[i].errors) ranked_[i] = {near_, bounds_of(near_)};
  }
}

/// Between two main steps, the bounds are interpolated.
void Intervals::set_bounds(std::size_t sample, Predictions& into) const {
  const std::size_t outputs = main_.back().output + 1, targets = outputs / series_.steps_count();
  SIGNET_CHECK(targets > 0, "each step has an output for each target");
  for (std::size_t i = 0; i < main_.size(); ++i) {
    const std::size_t before = i < targets ? i : i - targets;
    const std::size_t steps =
        std::max<std::size_t>(1, (main_[i].output - main_[before].output) / targets);
    for (std::size_t back = 0; back < steps; ++back) {
      const float share = static_cast<float>(back) / static_cast<float>(steps);
      const Bounds &own = ranked_[i].bounds, &other = ranked_[back == 0 ? i : before].bounds;
      const std::size_t at = sample * outputs + main_[i].output - back * targets;
      into.low[at] = into.outputs[at] + std::lerp(own.below, other.below, share);
      into.high[at] = into.outputs[at] + std::lerp(own.above, other.above, share);
    }
  }
}

void Intervals::apply(Predictions& predictions, std::span<const SamplePlace> places) {
  if (!coverage_) return;
  predictions.low.resize(predictions.outputs.size());
  predictions.high.resize(predictions.outputs.size());
  const bool learns = series_.derive == Derive::Changes;
  if (!learns) rank_errors(groups_[group_key("")], std::nullopt);
  for (std::size_t sample = 0; sample < predictions.samples; ++sample) {
    if (learns)
      rank_errors(add_sample(predictions, sample, places[sample]), dated_ms(places[sample]));
    set_bounds(sample, predictions);
  }
  keep_above_zero(rests_at_zero_, predictions.low);
  keep_above_zero(rests_at_zero_, predictions.high);
}

void Intervals::learn(const Predictions& predictions, std::span<const SamplePlace> places) {
  if (!coverage_ || series_.derive != Derive::Changes) return;
  for (std::size_t sample = 0; sample < places.size(); ++sample)
    add_sample(predictions, sample, places[sample]);
}

}  // namespace signet
