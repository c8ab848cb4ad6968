#include "core/job/privacy_plan.hpp"

#include <algorithm>
#include <cmath>
#include <numbers>
#include <string>
#include <vector>

namespace signet {

namespace privacy_plan_detail {

// How often a run draws each sample on average. More passes give slightly better models, and take
// more time.
constexpr double kPasses = 40;

const ColumnRange* listed_range(const Job& job, const std::string& column) {
  const auto& ranges = job.privacy.ranges;
  const auto found = std::ranges::lower_bound(ranges, column, {}, &ColumnRange::column);
  return found != ranges.end() && found->column == column ? &*found : nullptr;
}

const ColumnRange* format_range(const DataSpec& data) {
  // Pixels get the mean 96 and the deviation 160: most pictures are darker than the middle, and
  // small inputs leave more of the clipping norm to later layers.
  static const ColumnRange pixels{"", -181, 373}, relative_sound{"", -12, 0}, sound{"", -20, 4},
      backbone{"", -1, 2};
  if (data.media.has_backbone()) return &backbone;
  if (data.format == "audio") return data.media.sound.keeps_loudness ? &sound : &relative_sound;
  return data.format == "idx" || data.format == "images" ? &pixels : nullptr;
}

/// Adds the moments of a uniform distribution.
void add_moments(const ColumnRange* range, std::vector<float>& means,
                 std::vector<float>& deviations) {
  SIGNET_CHECK(range != nullptr, "privacy_conflicts() has found a range for each column");
  means.push_back(static_cast<float>((range->low + range->high) / 2));
  deviations.push_back(static_cast<float>((range->high - range->low) / (2 * std::numbers::sqrt3)));
}

}  // namespace privacy_plan_detail

double PrivacyPlan::epsilon_after(std::uint64_t sent) const {
  return PrivacyLoss().plus(of_vote, std::min(sent, votes)).epsilon(delta);
}

std::optional<PrivacyPlan> privacy_plan(const Job& job) {
  const PrivacySpec& spec = job.privacy;
  if (!spec.epsilon) return std::nullopt;
  PrivacyPlan plan;
  plan.epsilon = *spec.epsilon;
  plan.delta = spec.delta.value_or(kDefaultDelta);
  plan.votes = job.stop.rounds;
  const double rate = spec.sample_rate.value_or(
      std::min(1.0, privacy_plan_detail::kPasses / static_cast<double>(plan.votes)));
  plan.mechanism = {rate, noise_for(plan.epsilon, plan.delta, rate, plan.votes)};
  plan.of_vote = PrivacyLoss(plan.mechanism);
  return plan;
}

const ColumnRange* range_of(const Job& job, const std::string& column) {
  using namespace privacy_plan_detail;
  if (const ColumnRange* own = listed_range(job, column)) return own;
  const ColumnRange* others = listed_range(job, "");
  return others != nullptr ? others : format_range(job.data);
}

Normalisation private_normalisation(const Job& job) {
  using privacy_plan_detail::add_moments;
  Normalisation run;
  run.columns = named_features(job.data);
  if (job.normalise == Normalise::None) return run;
  for (const std::string& target : job.data.target_columns)
    add_moments(range_of(job, target), run.target_mean, run.target_deviation);
  if (job.normalise == Normalise::All || run.columns.empty()) {
    for (std::size_t i = 0; i < normalised_count(job); ++i)
      add_moments(range_of(job, ""), run.mean, run.deviation);
    return run;
  }
  // Inputs for words and times are near 0 already.
  const ColumnRange unchanged{"", -std::numbers::sqrt3, std::numbers::sqrt3};
  std::vector<std::string> derived = derived_features(job.data);
  std::ranges::sort(derived);
  for (const std::string& column : run.columns)
    add_moments(std::ranges::binary_search(derived, column) ? &unchanged : range_of(job, column),
                run.mean, run.deviation);
  return run;
}

}  // namespace signet
