#include "core/data/levels.hpp"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <utility>
#include <variant>

#include "core/base/cause.hpp"
#include "core/base/check.hpp"
#include "core/base/error.hpp"
#include "core/base/from_text.hpp"
#include "core/base/median.hpp"
#include "core/base/random.hpp"
#include "core/base/text.hpp"
#include "core/data/dataset.hpp"
#include "core/data/derived/derived_names.hpp"
#include "core/data/level_samples.hpp"
#include "core/data/names.hpp"

namespace signet {
namespace levels_detail {

// So many values that are far larger than the running ones raise doubt of a level.
constexpr std::ptrdiff_t kDoubtfulValuesMin = 10;

/// The values of a column whose size is below `limit` are those of a machine at rest.
struct Rests {
  std::size_t column = 0;
  float limit = 0;
  double usual_share = 0, excess = 0;

  bool has(float value) const { return std::abs(value) < limit; }
  double share_of(const std::vector<float>& values) const {
    const auto count = std::ranges::count_if(values, [this](float value) { return has(value); });
    return static_cast<double>(count) / static_cast<double>(values.size());
  }
};

/// The column whose `trained` values have the largest excess of rests over `all` its values.
Rests most_in_excess(const std::vector<std::vector<float>>& trained,
                     const std::vector<std::vector<float>>& all) {
  Rests most;
  for (std::size_t column = 0; column < all.size(); ++column) {
    const std::vector<float> usual = without_missing(all[column]),
                             own = without_missing(trained[column]);
    if (usual.empty() || own.empty()) continue;
    Rests rests{column, rest_limit(usual)};
    rests.usual_share = rests.share_of(usual);
    rests.excess = rests.share_of(own) - rests.usual_share;
    if (rests.excess > most.excess) most = rests;
  }
  return most;
}

bool is_word_or_time(const std::string& input, const std::vector<std::string>& words_and_times) {
  return std::ranges::any_of(words_and_times, [&](const std::string& column) {
    return input == column || input.starts_with(derived_name(column, ""));
  });
}

/// True if the input is 0 or 1 in the whole fleet, as far as one board can tell. The variance of a
/// switch follows from its mean, which rounded() may have doubled.
bool is_switch(const InputLevel& own, float fleet_mean, float fleet_deviation) {
  const float variance_of_switch = fleet_mean * (1 - fleet_mean);
  return !own.has_more_values && variance_of_switch >= 0 &&
         2 * fleet_deviation * fleet_deviation >= variance_of_switch;
}

}  // namespace levels_detail

std::optional<std::int32_t> label_named(const std::string& name,
                                        const std::vector<std::string>& classes) {
  if (const auto found = std::ranges::find(classes, name); found != classes.end())
    return static_cast<std::int32_t>(found - classes.begin());
  const auto number = from_text<std::int32_t>(name);
  return classes.empty() && number >= 0 ? number : std::nullopt;
}

std::vector<std::size_t> normal_samples(const Dataset& data, const DataSpec& spec) {
  const auto labels = data.labels();
  const auto normal = label_named(spec.normal_class, data.notes().classes);
  std::vector<std::size_t> samples;
  for (std::size_t i = 0; i < data.size(); ++i)
    if (labels.empty() || labels[i] == normal) samples.push_back(i);
  return samples;
}

Status check_normal_samples(const Dataset& data, const DataSpec& spec) {
  const std::size_t count = normal_samples(data, spec).size();
  if (count >= kGroupMin) return {};
  const std::string needs = ", but a level needs " + std::to_string(kGroupMin);
  if (data.labels().empty())
    return make_error(ErrorKind::Mismatch, "the data have " + counted(count, "sample") + needs,
                      "log the machine for longer", Cause::NoSamples);
  const std::vector<std::string>& classes = data.notes().classes;
  return make_error(ErrorKind::Mismatch,
                    "the data have " + counted(count, "sample") + " of the normal class " +
                        quoted_text(spec.normal_class) + needs +
                        (classes.empty() ? "" : "; their classes are " + names_text(classes)),
                    "log the machine while it is healthy, or correct data.normal_class",
                    Cause::NoNormalClass);
}

InputLevel level_of(std::vector<float> values) {
  using namespace levels_detail;
  if (values.empty()) return {.has_more_values = true};
  const float high = running_size(values);
  const auto is_rest = [high](float value) { return std::abs(value) < high / kFarFactor; };
  const auto is_doubtful = [high](float value) { return std::abs(value) > high * kFarFactor; };
  InputLevel found;
  found.has_more_values =
      std::ranges::any_of(values, [](float value) { return value != 0 && value != 1; });
  found.runs_rarely = std::ranges::count_if(values, is_doubtful) >= kDoubtfulValuesMin;
  std::erase_if(values, is_rest);
  found.level = median_of(std::move(values));
  return found;
}

std::vector<InputLevel> levels_of(const Dataset& data, const DataSpec& spec) {
  if (!data.notes().levels.empty()) return data.notes().levels;
  return levels_in(data, spec, normal_samples(data, spec));
}

std::vector<InputLevel> levels_in(const Dataset& data, const DataSpec& spec,
                                  std::vector<std::size_t> samples) {
  using namespace levels_detail;
  const std::vector<std::string> words_and_times = derived_features(spec);
  const std::vector<std::string>& names = data.notes().columns;
  std::vector<InputLevel> levels;
  for (std::vector<float>& values :
       values_of_columns(data, within_limits(data, std::move(samples)))) {
    const std::size_t column = levels.size();
    const bool has_level =
        column >= names.size() || !is_word_or_time(names[column], words_and_times);
    levels.push_back(has_level ? level_of(without_missing(std::move(values))) : InputLevel());
  }
  return levels;
}

std::vector<std::size_t> with_usual_rests(const Dataset& data, std::vector<std::size_t> trained,
                                          std::vector<std::size_t> all) {
  using namespace levels_detail;
  trained = within_limits(data, std::move(trained));
  const auto columns = values_of_columns(data, trained);
  const Rests rests =
      most_in_excess(columns, values_of_columns(data, within_limits(data, std::move(all))));
  if (rests.excess == 0) return trained;
  std::vector<std::size_t> resting, others;
  for (std::size_t i = 0; i < trained.size(); ++i)
    (rests.has(columns[rests.column][i]) ? resting : others).push_back(trained[i]);
  if (others.size() < kGroupMin) return {};
  const double usual =
      static_cast<double>(others.size()) * rests.usual_share / (1 - rests.usual_share);
  resting = thinned(std::move(resting), static_cast<std::size_t>(usual));
  std::vector<std::size_t> chosen;
  std::ranges::merge(resting, others, std::back_inserter(chosen));
  return chosen;
}

std::string levels_warning(const Dataset& data, const DataSpec& spec) {
  const std::vector<InputLevel> levels = levels_of(data, spec);
  const std::vector<std::string>& columns = data.notes().columns;
  std::vector<std::string> names;
  for (std::size_t c = 0; c < std::min(levels.size(), columns.size()); ++c)
    if (levels[c].runs_rarely && levels[c].has_more_values) names.push_back(columns[c]);
  if (names.empty()) return "";
  return "the level of " + names_text(names) +
         " may be wrong, because a few rows are over ten times as large as the others. The "
         "machine may run too rarely, and then misses the faults of other machines; it must run in "
         "over 5 % of the rows. Or those rows may be an unmarked fault, which you should mark";
}

bool may_be_switch(double mean, double variance, std::uint64_t samples) {
  const double rounding = 2 * rounding_share(samples) * std::sqrt(variance);
  return std::abs(variance - mean * (1 - mean)) <= rounding + variance / 4;
}

void use_spread_within(std::span<const DataSummary> parts, DataSummary& pooled) {
  for (std::size_t e = 0; e < pooled.variance.size(); ++e) {
    double samples = 0, squares = 0;
    bool is_switch = true;
    for (const DataSummary& part : parts) {
      if (part.samples == 0 || !std::isfinite(part.mean[e]) || !std::isfinite(part.variance[e]))
        continue;
      samples += static_cast<double>(part.samples);
      squares += static_cast<double>(part.samples) * part.variance[e];
      is_switch = is_switch && may_be_switch(part.mean[e], part.variance[e], part.samples);
    }
    if (!is_switch) pooled.variance[e] = squares / samples;
  }
}

void use_levels(std::span<const InputLevel> levels, Normalisation& run) {
  SIGNET_CHECK(levels.size() == run.mean.size(), "a level for each column of the run");
  for (std::size_t e = 0; e < levels.size(); ++e)
    if (!levels_detail::is_switch(levels[e], run.mean[e], run.deviation[e]))
      run.mean[e] = levels[e].level.value_or(run.mean[e]);
}

}  // namespace signet
