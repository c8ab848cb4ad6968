#include "core/predict/alarms/alarms.hpp"

#include <algorithm>
#include <cmath>
#include <functional>
#include <limits>
#include <numeric>
#include <utility>

#include "core/base/alarm_cause.hpp"
#include "core/data/anomaly/running.hpp"
#include "core/data/derived/derived_names.hpp"
#include "core/data/derived/logarithms.hpp"
#include "core/predict/alarms/normal_errors.hpp"

namespace signet {
namespace alarms_detail {

/// For the scatter of the recent median.
constexpr double kMargin = 1.2;
/// The limit of the threshold per recent median. A signal that is mostly constant has a normal
/// median near 0, so that any drift would otherwise hide all later faults.
constexpr double kFactorMax = 20;
/// The limit of the threshold per starting one. Without it, a lasting fault would come to look
/// normal.
constexpr double kRiseMax = 10;
/// A logarithm shrinks the score of a flood to less than kRiseMax, so the threshold follows no such
/// score beyond this multiple of itself. Harmless steps of other columns often score higher, so
/// this only applies if the logarithms' share of the score exceeds the usual score of all columns.
constexpr double kLogarithmRiseMax = 3;
/// The causes of an alarm are the columns with at least this share of the largest blame.
constexpr double kCauseShare = 0.25;

/// The column of the table that one of the model's columns comes from.
std::string table_column(const DataSpec& spec, const std::string& column) {
  for (const Category& category : spec.table.categories)
    if (column.starts_with(category.column + "=")) return category.column;
  if (std::ranges::count(time_feature_names(spec.series), column) == 0) return column;
  return spec.series.time_columns.empty() ? "time" : spec.series.time_columns.back();
}

/// Like std::lower_bound, but without the branches that random scores would make mispredicted.
std::vector<float>::iterator first_from(std::vector<float>& values, float value) {
  std::size_t first = 0;
  for (std::size_t count = values.size(); count > 1; count -= count / 2)
    first += static_cast<std::size_t>(values[first + count / 2 - 1] < value) * (count / 2);
  return values.begin() + static_cast<std::ptrdiff_t>(first + (values[first] < value ? 1 : 0));
}

/// Replaces one of the ascending `values`, which stay ascending.
void replace_sorted(std::vector<float>& values, float old, float value) {
  const auto from = first_from(values, old), to = first_from(values, value);
  if (from < to) {
    *std::shift_left(from, to, 1) = value;
  } else {
    std::shift_right(to, from + 1, 1);
    *to = value;
  }
}

}  // namespace alarms_detail

void Alarms::use(const ModelCard& card, std::optional<double> threshold, bool is_fixed) {
  using namespace alarms_detail;
  auto groups = std::move(groups_);
  *this = {};
  groups_ = std::move(groups);
  least_ = threshold;
  if (!least_ || !card.has_running_inputs()) return;
  span_ = running_span(card.data.series);
  const std::vector<std::string> columns = source_columns(card.data, card.feature_names);
  logarithms_ = logarithm_places(card.data.table, columns);
  for (const std::string& column : columns) {
    const std::string name = table_column(card.data, column);
    name_of_.push_back(static_cast<std::size_t>(std::ranges::find(names_, name) - names_.begin()));
    if (name_of_.back() == names_.size()) names_.push_back(name);
  }
  follows_ = !is_fixed;
  if (!follows_) return;
  *least_ *= kMargin;
  usual_ = threshold_for(card.normal_errors, 0.5);
  factor_ = *least_ < kFactorMax * usual_ ? *least_ / usual_ : kFactorMax;
}

std::uint64_t Alarms::rows_remembered(const SeriesSpec& series) {
  return series.derive == Derive::Running ? series.rows + std::uint64_t{kRecentScores} * series.step
                                          : 0;
}

void Alarms::apply(Predictions& predictions, std::span<const SamplePlace> places) {
  if (!least_) return;
  predictions.alarms.clear();
  for (std::size_t i = 0; i < places.size(); ++i) {
    Group& group = group_of(places[i]);
    const double score = predictions.errors[i];
    AlarmState& state = predictions.alarms.emplace_back();
    state.threshold = threshold_of(group, places[i]);
    const std::size_t width = name_of_.size();
    const auto parts = std::span(predictions.column_parts).subspan(i * width, width);
    if (may_be_drift(score, state.threshold, parts)) remember(group, score);
    state.is_anomaly = !(score <= state.threshold);  // also if the score is no number
    state.phase = advance(group, state.is_anomaly);
    if (state.phase == AlarmPhase::Start) group.blame.clear();
    if (state.phase != AlarmPhase::Off) group.blame.resize(names_.size());
    if (state.is_anomaly) add_blame(group, parts);
    if (state.phase != AlarmPhase::Off) state.causes = causes(group);
  }
}

bool Alarms::add_if_normal(double score, const SamplePlace& place) {
  if (!least_) return false;
  Group& group = group_of(place);
  if (!(score <= threshold_of(group, place))) return false;
  remember(group, score);
  advance(group, false);
  return true;
}

Alarms::Group& Alarms::group_of(const SamplePlace& place) {
  Group& group = groups_[place.group];
  if (place.begins_series) group = {};
  return group;
}

double Alarms::early_factor(std::size_t series_rows) const {
  return std::max(1.0, span_ / static_cast<double>(std::max<std::size_t>(1, series_rows)));
}

double Alarms::threshold_of(const Group& group, const SamplePlace& place) const {
  const double least = least_.value_or(0);
  const float median =
      group.sorted.empty() ? static_cast<float>(usual_) : group.sorted[kRecentScores / 2];
  const double followed =
      std::min(std::max(least, factor_ * double{median}), alarms_detail::kRiseMax * least);
  return (follows_ ? followed : least) * early_factor(place.series_rows);
}

bool Alarms::may_be_drift(double score, double threshold, std::span<const float> parts) const {
  using namespace alarms_detail;
  if (logarithms_.empty() || score <= kLogarithmRiseMax * threshold) return true;
  double of_logarithms = 0;
  for (const std::size_t i : logarithms_) of_logarithms += double{parts[i]};
  return score * of_logarithms <= usual_ * std::accumulate(parts.begin(), parts.end(), 0.0);
}

void Alarms::remember(Group& group, double score) const {
  if (!follows_ || !(score <= double{std::numeric_limits<float>::max()})) return;
  group.recent.resize(kRecentScores, static_cast<float>(usual_));
  group.sorted.resize(kRecentScores, static_cast<float>(usual_));
  const auto value = static_cast<float>(score);
  alarms_detail::replace_sorted(group.sorted, std::exchange(group.recent[group.next], value),
                                value);
  group.next = (group.next + 1) % kRecentScores;
}

AlarmPhase Alarms::advance(Group& group, bool is_anomaly) {
  const bool was_on = group.quiet < kQuietSamples;
  group.quiet = is_anomaly ? 0 : std::min(group.quiet + 1, kQuietSamples);
  if (!was_on) return is_anomaly ? AlarmPhase::Start : AlarmPhase::Off;
  return group.quiet < kQuietSamples ? AlarmPhase::On : AlarmPhase::End;
}

void Alarms::add_blame(Group& group, std::span<const float> parts) const {
  for (std::size_t column = 0; column < parts.size(); ++column)
    if (parts[column] > 0) group.blame[name_of_[column]] += double{parts[column]};
}

std::vector<std::string> Alarms::causes(const Group& group) const {
  using namespace alarms_detail;
  std::vector<std::size_t> order(names_.size());
  std::iota(order.begin(), order.end(), std::size_t{0});
  std::ranges::stable_sort(order, std::greater(), [&](std::size_t i) { return group.blame[i]; });
  std::vector<std::string> found;
  for (const std::size_t i : order)
    if (found.size() < kAlarmCausesMax &&
        group.blame[i] >= kCauseShare * group.blame[order.front()])
      found.push_back(names_[i]);
  return found;
}

}  // namespace signet
