#include "core/predict/alarms/cause_finder.hpp"

#include <algorithm>
#include <cmath>
#include <functional>
#include <utility>

#include "core/data/levels.hpp"

namespace signet {
namespace {

/// A further cause of a fault is at least this share as far from its usual value as the first.
constexpr float kFurtherCauseShare = 0.25F;
/// Its mean is also so many standard errors away, because that of a few rows scatters by chance.
constexpr float kNoiseErrors = 3;

struct Difference {
  std::size_t column = 0;
  float usual = 0;
  float deviations = 0;  ///< negative if the alarm's mean is lower

  float size() const { return std::abs(deviations); }
};

}  // namespace

void ReadingRing::add(std::span<const float> readings) {
  if (std::exchange(width_, readings.size()) != readings.size()) {
    values_.clear();
    next_ = 0;
  }
  if (values_.size() < samples_max_ * width_) {
    values_.insert(values_.end(), readings.begin(), readings.end());
    return;
  }
  std::ranges::copy(readings, std::span(values_).subspan(next_ * width_).begin());
  next_ = (next_ + 1) % samples_max_;
}

std::vector<float> ReadingRing::column(std::size_t index) const {
  std::vector<float> values;
  const std::size_t count = index < width_ ? values_.size() / width_ : 0;
  values.reserve(count);
  for (std::size_t i = 0; i < count; ++i)
    values.push_back(values_[(next_ + i) % count * width_ + index]);
  return values;
}

void UsualReadings::add(std::span<const float> readings) {
  last_.add(readings);
  if (samples_++ % kStride == 0) thinned_.add(readings);
}

float UsualReadings::usual(std::size_t column) const {
  std::vector<float> values = (samples_ < kKept ? last_ : thinned_).column(column);
  std::erase_if(values, [](float value) { return !std::isfinite(value); });
  return level_of(std::move(values)).level.value_or(NAN);
}

void AlarmReadings::Mean::add(const Mean& other) {
  sum += other.sum;
  count += other.count;
}

float AlarmReadings::Mean::value() const {
  return count == 0 ? NAN : static_cast<float>(sum / static_cast<double>(count));
}

void AlarmReadings::add(std::span<const float> readings) {
  if (std::exchange(width_, readings.size()) != readings.size()) {
    parts_.clear();
    samples_ = 0;
    part_samples_ = 1;
  }
  if (samples_ == AlarmCurve::kSidePoints * part_samples_) {
    std::vector<Mean> joined(parts_.size() / 2);
    for (std::size_t i = 0; i < parts_.size(); ++i)
      joined[i / width_ / 2 * width_ + i % width_].add(parts_[i]);
    parts_ = std::move(joined);
    part_samples_ *= 2;
  }
  if (samples_++ % part_samples_ == 0) parts_.resize(parts_.size() + width_);
  const auto newest = std::span(parts_).last(width_);
  for (std::size_t i = 0; i < width_; ++i)
    if (std::isfinite(readings[i])) newest[i].add({double{readings[i]}, 1});
}

float AlarmReadings::mean_of(std::size_t column) const {
  Mean all;
  for (std::size_t i = column; i < parts_.size(); i += width_) all.add(parts_[i]);
  return all.value();
}

AlarmCurve AlarmReadings::curve_of(const ReadingColumn& column, std::size_t index,
                                   float usual) const {
  std::vector<float> values = before_.column(index);
  values.insert(values.begin(), AlarmCurve::kSidePoints - values.size(), NAN);
  for (std::size_t i = index; i < parts_.size(); i += width_) values.push_back(parts_[i].value());
  for (float& value : values) value = column.in_own_unit(value);
  return AlarmCurve::of(column.in_own_unit(usual), values);
}

std::vector<AlarmCause> AlarmReadings::causes(const ModelCard& card,
                                              std::span<const ReadingColumn> columns,
                                              const UsualReadings& group,
                                              std::span<const std::string> blames) const {
  const std::vector<float>& scales = card.normalisation.deviation;
  std::vector<Difference> differences;
  for (std::size_t i = 0; columns.size() == width_ && i < width_; ++i) {
    if (!blames.empty() && std::ranges::count(blames, columns[i].name) == 0) continue;
    float usual = group.usual(i);
    if (std::isnan(usual)) usual = entry_of(card.missing_values(), columns[i].input);
    const float away =
        (mean_of(i) - usual) / (scales.empty() ? 1 : entry_of(scales, columns[i].input));
    if (std::isfinite(away) && away != 0) differences.push_back({i, usual, away});
  }
  const auto cause_of = [&](const Difference& one) {
    AlarmCause cause{columns[one.column].name,
                     one.deviations > 0 ? Direction::High : Direction::Low,
                     curve_of(columns[one.column], one.column, one.usual)};
    if (!cause.curve->is_valid()) cause.curve.reset();
    return cause;
  };
  std::vector<AlarmCause> causes;
  for (const std::string& name : blames) {
    const auto known = std::ranges::find(
        differences, name, [&columns](const Difference& one) { return columns[one.column].name; });
    causes.push_back(known == differences.end() ? AlarmCause{name} : cause_of(*known));
  }
  if (!blames.empty()) return causes;
  std::ranges::stable_sort(differences, std::greater(), &Difference::size);
  const float noise = kNoiseErrors / std::sqrt(static_cast<float>(samples_));
  for (const Difference& one : differences)
    if ((causes.empty() || one.size() >= noise) && causes.size() < kAlarmCausesMax &&
        one.size() >= kFurtherCauseShare * differences.front().size())
      causes.push_back(cause_of(one));
  return causes;
}

}  // namespace signet
