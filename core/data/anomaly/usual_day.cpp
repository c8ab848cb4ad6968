#include "core/data/anomaly/usual_day.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <numbers>
#include <numeric>
#include <utility>

namespace signet {

DayClock::DayClock(const std::vector<std::string>& names, const Normalisation& normalisation) {
  for (const char* name :
       {"hour_sin:last", "hour_cos:last", "weekday_sin:last", "weekday_cos:last"}) {
    const auto found = std::ranges::find(names, name);
    if (found == names.end() || normalisation.mean.size() != names.size()) break;
    inputs.push_back(static_cast<std::size_t>(found - names.begin()));
  }
  // A slot begins 7.5 s early, so that no usual time is on its edge. Days count from Monday.
  constexpr double kTurn = 2 * std::numbers::pi, kMiddle = 0.5 - 7.5 / 3600,
                   kWeekend = kTurn * 5.5 / 7;
  for (std::size_t slot = 0; !inputs.empty() && slot < kDaySlots; ++slot) {
    const double hour = kTurn * (static_cast<double>(slot) + kMiddle) / 24,
                 weekend = slot < 24 ? 0 : 1;
    const std::array raw{std::sin(hour), std::cos(hour), weekend * std::sin(kWeekend),
                         weekend * std::cos(kWeekend)};
    double offset = -weekend / 2;
    for (std::size_t i = 0; i < inputs.size(); ++i) {
      weights.push_back(static_cast<float>(raw.at(i) * double{normalisation.deviation[inputs[i]]}));
      offset += raw.at(i) * double{normalisation.mean[inputs[i]]};
    }
    offsets.push_back(static_cast<float>(offset));
  }
}

std::size_t DayClock::slot_of(std::span<const float> sample) const {
  std::array<float, kDaySlots> scores{};
  std::ranges::copy(offsets, scores.begin());
  for (std::size_t i = 0; i < inputs.size(); ++i) {
    const float value = sample[inputs[i]];
    for (std::size_t slot = 0; slot < kDaySlots; ++slot)
      scores[slot] += weights[slot * inputs.size() + i] * value;
  }
  return static_cast<std::size_t>(std::ranges::max_element(scores) - scores.begin());
}

std::vector<float> UsualDay::unusual(std::span<const float> inputs,
                                     std::span<const float> outputs) const {
  std::vector<float> both(inputs.size() + outputs.size());
  std::ranges::copy(outputs, std::ranges::copy(inputs, both.begin()).out);
  if (values.empty()) return both;
  const float* usual = &values[clock.slot_of(inputs) * both.size()];
  for (float& value : both) value -= *usual++;
  for (const std::size_t i : clock.inputs) both[i] = both[inputs.size() + i] = 0;
  return both;
}

UsualDaySums::UsualDaySums(DayClock clock, std::size_t inputs, std::size_t folds)
    : clock_(std::move(clock)),
      width_(2 * inputs),
      folds_(folds),
      sums_(folds * kDaySlots * (width_ + 1)),
      squares_(width_) {}

void UsualDaySums::add(std::size_t fold, std::span<const float> inputs,
                       std::span<const float> outputs) {
  const std::vector<float> both = UsualDay().unusual(inputs, outputs);
  if (!std::isfinite(std::accumulate(both.begin(), both.end(), 0.0))) return;
  const std::size_t slot = clock_.slot_of(inputs);
  for (std::size_t i = 0; i < width_; ++i) {
    at(fold, slot, i) += double{both[i]};
    squares_[i] += double{both[i]} * double{both[i]};
  }
  ++at(fold, slot, width_);
}

/// An empty slot takes the same hour of the other days, or else all hours, whose means follow as
/// one more slot.
std::vector<double> UsualDaySums::means_without(std::size_t fold) const {
  std::vector<std::vector<double>> slots(kDaySlots + 1, std::vector<double>(width_ + 1));
  for (std::size_t other = 0; other < folds_; ++other)
    for (std::size_t slot = 0; other != fold && slot < kDaySlots; ++slot)
      for (std::size_t i = 0; i <= width_; ++i) {
        slots[slot][i] += sum(other, slot, i);
        slots.back()[i] += sum(other, slot, i);
      }
  std::vector<double> means;
  for (std::size_t slot = 0; slot <= kDaySlots; ++slot) {
    const auto& twin = slots[(slot + 24) % kDaySlots];
    const auto& used = slots[slot].back() > 0 ? slots[slot] : twin.back() > 0 ? twin : slots.back();
    for (std::size_t i = 0; i < width_; ++i) means.push_back(used[i] / std::max(1.0, used.back()));
  }
  return means;
}

std::vector<UsualDay> UsualDaySums::days() const {
  constexpr double kErrorShareMax = 0.9;
  std::vector<std::vector<double>> means(folds_ + 1);
  for (std::size_t fold = 0; fold <= folds_; ++fold) means[fold] = means_without(fold);
  std::vector<UsualDay> found(folds_ + 1, {clock_, std::vector<float>(kDaySlots * width_)});
  for (std::size_t i = 0; i < width_; ++i) {
    const auto squared_error = [&](bool by_slot) {
      double error = squares_[i];
      for (std::size_t fold = 0; fold < folds_; ++fold)
        for (std::size_t slot = 0; slot < kDaySlots; ++slot) {
          const double mean = means[fold][(by_slot ? slot : kDaySlots) * width_ + i];
          error += mean * (mean * sum(fold, slot, width_) - 2 * sum(fold, slot, i));
        }
      return error;
    };
    if (!(squared_error(true) < kErrorShareMax * squared_error(false))) continue;
    for (std::size_t fold = 0; fold <= folds_; ++fold)
      for (std::size_t place = i; place < kDaySlots * width_; place += width_)
        found[fold].values[place] = static_cast<float>(means[fold][place]);
  }
  return found;
}

}  // namespace signet
