// A forecast repeats earlier values of its target, so one bad reading would return in many of them.
// A target that jumps further than TrainedRange::jump_max is therefore missing in that row. If it
// stays there, the next rows count, and so do later jumps of that size. A new load therefore costs
// one forecast.
#include <algorithm>
#include <cmath>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "core/input/features/step.hpp"
#include "core/input/trained_inputs.hpp"

namespace signet {
namespace {

class BadReadingStep final : public RowFilter {
 public:
  using RowFilter::RowFilter;

  Status add(InputRow& row) override {
    const std::vector<TrainedRange>& ranges = reading().options.trained->ranges;
    const auto* values = std::get_if<std::span<const float>>(&row.features);
    if (values == nullptr || values->size() != ranges.size() || row.problem || row.is_future ||
        row.is_filled)
      return RowFilter::add(row);
    auto group = groups_.find(row.group);
    if (group == groups_.end()) group = groups_.emplace(row.group, std::vector<Target>()).first;
    group->second.resize(ranges.size());
    // Any level is possible after a gap.
    if (row.series_rows <= 1)
      for (Target& target : group->second) target.last = NAN;
    values_.assign(values->begin(), values->end());
    for (std::size_t i = 0; i < ranges.size(); ++i)
      if (std::isfinite(ranges[i].jump_max) &&
          group->second[i].is_bad(values_[i], ranges[i].jump_max))
        values_[i] = NAN;
    row.features = std::span<const float>(values_);
    return RowFilter::add(row);
  }

 private:
  struct Target {
    float last = NAN;      ///< the last good reading
    float real_jump = 0;   ///< the largest jump after which the target has stayed
    bool is_calm = false;  ///< the last row did not jump

    bool is_bad(float value, float jump_max) {
      if (std::isnan(value)) return false;
      const float step = std::abs(value - last);
      const bool jumps = step > std::max(jump_max, 2 * real_jump);
      if (std::exchange(is_calm, !jumps) && jumps) return true;
      if (jumps) real_jump = step;
      last = value;
      return false;
    }
  };

  std::map<std::string, std::vector<Target>, std::less<>> groups_;
  std::vector<float> values_;
};

}  // namespace

std::unique_ptr<RowSink> make_bad_readings(Reading& reading, RowSink& next) {
  const bool applies = reading.options.trained != nullptr && reading.spec.series.forecasts();
  return applies ? std::make_unique<BadReadingStep>(reading, next) : nullptr;
}

}  // namespace signet
