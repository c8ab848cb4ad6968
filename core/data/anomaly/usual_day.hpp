#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <vector>

#include "core/data/summary.hpp"

namespace signet {

/// The hours of a working day, and those of the weekend.
inline constexpr std::size_t kDaySlots = 48;

/// Finds the slot of a sample from its normalised inputs of data.time. It is the largest of 48
/// linear scores, which ONNX can compute too.
struct DayClock {
  DayClock() = default;
  DayClock(const std::vector<std::string>& names, const Normalisation& normalisation);

  std::vector<std::size_t> inputs;      ///< empty without the hour
  std::vector<float> weights, offsets;  ///< [slots, inputs] and [slots]

  std::size_t slot_of(std::span<const float> sample) const;
  bool operator==(const DayClock&) const = default;
};

/// The means of a board's normalised inputs and of their reconstruction in each slot.
struct UsualDay {
  DayClock clock = {};
  std::vector<float> values = {};  ///< [slots, 2 inputs]; empty: none

  /// The inputs and then the outputs, without their usual values. Those of the clock become 0.
  std::vector<float> unusual(std::span<const float> inputs, std::span<const float> outputs) const;
  bool operator==(const UsualDay&) const = default;
};

/// Sums over the folds of a log, from which usual days follow.
class UsualDaySums {
 public:
  UsualDaySums(DayClock clock, std::size_t inputs, std::size_t folds);

  void add(std::size_t fold, std::span<const float> inputs, std::span<const float> outputs);
  /// For each fold the day of the others, and then that of all. A value has a rhythm only if that
  /// predicts the folds clearly better than a constant does.
  std::vector<UsualDay> days() const;

 private:
  /// [slots, width]
  std::vector<double> means_without(std::size_t fold) const;
  double& at(std::size_t fold, std::size_t slot, std::size_t i) {
    return sums_[(fold * kDaySlots + slot) * (width_ + 1) + i];
  }
  double sum(std::size_t fold, std::size_t slot, std::size_t i) const {
    return sums_[(fold * kDaySlots + slot) * (width_ + 1) + i];
  }

  DayClock clock_;
  std::size_t width_, folds_;
  std::vector<double> sums_;     // [folds, slots, width + 1]; the last one counts
  std::vector<double> squares_;  // [width]
};

}  // namespace signet
