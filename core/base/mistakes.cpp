#include "core/base/mistakes.hpp"

#include <algorithm>
#include <numeric>

namespace signet {
namespace {

double share_in_class(const Mistakes& mistakes, std::size_t label) {
  if (label >= mistakes.classes.size() || mistakes.classes[label].samples == 0) return 0;
  return mistakes.classes[label].wrong / mistakes.classes[label].samples;
}

}  // namespace

double Mistakes::share() const {
  double wrong = 0, samples = 0;
  for (const ClassMistakes& one : classes) {
    if (one.samples == 0) continue;
    const double unit = is_balanced ? one.samples : 1;
    wrong += one.wrong / unit;
    samples += one.samples / unit;
  }
  return samples > 0 ? wrong / samples : 0;
}

double Mistakes::share_beyond_chance(const Mistakes& other, double in_thousand) const {
  constexpr double kMoreInAll = 2;
  // The two go to the smallest classes, where they weigh most.
  std::vector<std::size_t> labels(classes.size());
  std::iota(labels.begin(), labels.end(), std::size_t{0});
  std::ranges::sort(labels, {}, [this](std::size_t label) { return classes[label].samples; });
  Mistakes rest = *this;
  double spare = kMoreInAll;
  for (const std::size_t label : labels) {
    ClassMistakes& one = rest.classes[label];
    const double further = std::max(0.0, one.wrong - share_in_class(other, label) * one.samples);
    const double of_class = one.samples * in_thousand / 1000;
    const double forgiven = std::min(further, of_class + spare);
    spare -= std::clamp(forgiven - of_class, 0.0, spare);
    one.wrong -= forgiven;
  }
  return rest.share();
}

}  // namespace signet
