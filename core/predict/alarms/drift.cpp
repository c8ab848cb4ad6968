#include "core/predict/alarms/drift.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <numeric>
#include <string>
#include <utility>
#include <vector>

#include "core/data/dataset.hpp"
#include "core/data/eras.hpp"
#include "core/data/level_samples.hpp"
#include "core/data/levels.hpp"
#include "core/job/job_card.hpp"

namespace signet {
namespace {

/// A fault lies about twice as far from the level as the point at which the model begins to name
/// it. A drift counts if the model names a fault at this multiple of it, on the other side.
constexpr float kMirrorFactor = 2.5F;

class DriftSearch {
 public:
  DriftSearch(Predictor& model, const Dataset& trained, const DataSpec& spec,
              std::int64_t newest_ms)
      : model_(model), trained_(trained), spec_(spec), week_ms_(newest_ms - 7 * kMsPerDay) {
    const std::vector<std::int64_t>& ms = trained.origins().ms;
    samples_ = normal_samples(trained, spec);
    std::erase_if(samples_, [&](std::size_t i) { return ms[i] > newest_ms; });
    samples_ = within_limits(trained, std::move(samples_));
    std::ranges::stable_sort(samples_, {}, [&ms](std::size_t i) { return ms[i]; });
  }

  std::optional<Drift> find() {
    const std::size_t week = place_of(week_ms_);
    // Most of the week may be missing, or left out for its alarms.
    if (samples_.size() - week < kGroupMin ||
        ms_at(samples_.size() - 1) - ms_at(week) < 6 * kMsPerDay)
      return std::nullopt;
    for (const auto& [column, inputs] : moved_inputs(week)) {
      if (!hides_fault(inputs)) continue;
      for (const MovedInput& input : inputs)
        if (const auto first = start_of(input, week)) return drift_from(column, ms_at(*first));
    }
    return std::nullopt;
  }

 private:
  struct MovedInput {
    std::size_t place = 0;  ///< among the model's columns
    float level = 0, distance = 0, rest_limit = 0;
    std::vector<float> values = {};  ///< of samples_

    std::vector<float> running(std::size_t first, std::size_t end) const {
      return sorted_running(std::span(values).subspan(first, end - first), rest_limit);
    }
  };

  std::int64_t ms_at(std::size_t place) const { return trained_.origins().ms[samples_[place]]; }

  std::size_t place_of(std::int64_t ms) const {
    const auto time_of = [this](std::size_t i) { return trained_.origins().ms[i]; };
    return static_cast<std::size_t>(std::ranges::upper_bound(samples_, ms, {}, time_of) -
                                    samples_.begin());
  }

  /// By the log's columns, each of which may have several statistics as inputs.
  std::map<std::string, std::vector<MovedInput>> moved_inputs(std::size_t week) const {
    const Normalisation scales = normalisation_of(model_.card());
    const std::vector<InputLevel> levels = levels_in(trained_, spec_, samples_);
    auto columns = values_of_columns(trained_, samples_);
    std::map<std::string, std::vector<MovedInput>> moved;
    for (std::size_t c = 0; c < trained_.notes().columns.size(); ++c) {
      const std::string& name = trained_.notes().columns[c];
      const auto place = static_cast<std::size_t>(std::ranges::find(scales.columns, name) -
                                                  scales.columns.begin());
      if (place >= std::min(scales.columns.size(), scales.mean.size()) || !levels[c].level ||
          !levels[c].has_more_values || columns[c].empty())
        continue;
      const float limit = rest_limit(without_missing(columns[c]));
      MovedInput input{place, scales.mean[place], 0, limit, std::move(columns[c])};
      const std::vector<float> recent = input.running(week, samples_.size());
      if (recent.size() < kGroupMin || (sorted_quantile(recent, 0.1) <= input.level &&
                                        input.level <= sorted_quantile(recent, 0.9)))
        continue;
      input.distance = sorted_quantile(recent, 0.5) - input.level;
      moved[spec_.series.derives() ? name.substr(0, name.rfind(':')) : name].push_back(
          std::move(input));
    }
    return moved;
  }

  /// The model fills in the levels for all other inputs.
  bool hides_fault(std::span<const MovedInput> inputs) {
    const ModelCard& card = model_.card();
    const std::size_t width = card.inputs_count(), rows = width / card.columns_count();
    std::vector<float> usual_and_mirrored(2 * width, NAN);
    for (const MovedInput& input : inputs)
      std::ranges::fill(std::span(usual_and_mirrored).subspan(width + input.place * rows, rows),
                        input.level - kMirrorFactor * input.distance);
    const Predictions& answers =
        model_.predict(Dataset({width}, std::move(usual_and_mirrored), {}, {}), 0, 2);
    const auto normal = label_named(card.data.normal_class, card.class_names).value_or(-1);
    return std::cmp_equal(class_of(answers, 0), normal) &&
           std::cmp_not_equal(class_of(answers, 1), normal);
  }

  /// The first sample since which each day has had half of the distance. None if a mark there would
  /// begin no era.
  std::optional<std::size_t> start_of(const MovedInput& input, std::size_t week) const {
    std::size_t first = week;
    while (first > 0) {
      const std::size_t earlier = place_of(ms_at(first - 1) - kMsPerDay);
      const std::vector<float> day = input.running(earlier, first);
      if (!day.empty() && (sorted_quantile(day, 0.5) - input.level) / input.distance < 0.5F) break;
      first = earlier;
    }
    if (!lie_apart(input.running(0, first), input.running(first, samples_.size())))
      return std::nullopt;
    return first;
  }

  /// The mark lasts a day, or until the next marked fault.
  Drift drift_from(const std::string& column, std::int64_t from_ms) const {
    const SampleOrigins& origins = trained_.origins();
    const auto normal = label_named(spec_.normal_class, trained_.notes().classes);
    std::int64_t to_ms = from_ms + std::max(kMsPerDay, spec_.table.interval_ms);
    for (std::size_t i = 0; i < trained_.size(); ++i)
      if (trained_.labels()[i] != normal && origins.ms[i] > from_ms)
        to_ms = std::min(to_ms, std::midpoint(from_ms, origins.ms[i]));
    const auto offset =
        origins.marks.has_local_times ? std::nullopt : std::optional<std::int16_t>(0);
    return {column, {from_ms / 1000 * 1000, offset}, {to_ms / 1000 * 1000, offset}};
  }

  Predictor& model_;
  const Dataset& trained_;
  const DataSpec& spec_;
  std::int64_t week_ms_;
  std::vector<std::size_t> samples_;  // normal ones, in the order of their times
};

}  // namespace

std::optional<Drift> find_drift(Predictor model, const Dataset& trained, const DataSpec& spec,
                                std::int64_t newest_ms) {
  if (trained.origins().ms.empty()) return std::nullopt;
  return DriftSearch(model, trained, spec, newest_ms).find();
}

}  // namespace signet
