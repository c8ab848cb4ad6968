#include "core/data/levels.hpp"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <functional>
#include <utility>
#include <variant>

#include "core/base/cause.hpp"
#include "core/base/check.hpp"
#include "core/base/error.hpp"
#include "core/base/median.hpp"
#include "core/base/random.hpp"
#include "core/base/text.hpp"
#include "core/data/dataset.hpp"
#include "core/data/derived/derived_names.hpp"
#include "core/data/names.hpp"

namespace signet {
namespace levels_detail {

constexpr std::size_t kSamplesMax = 50'000, kValuesMax = 1'000'000;
constexpr std::size_t kBlockSamples = 100;  // consecutive ones show how long a machine runs

float quantile(std::span<const float> sorted, double share) {
  return sorted[static_cast<std::size_t>(share * static_cast<double>(sorted.size() - 1))];
}

/// The values of a machine that runs, if all others are near zero. The value at the share `top`
/// must be one of them.
std::span<const float> running_values(std::span<const float> sorted, double top) {
  const float low = quantile(sorted, 0.02), high = quantile(sorted, top);
  if (!(std::abs(low) < high / 10)) return {};
  const float third = (high - low) / 3;
  const auto rests_end = std::ranges::lower_bound(sorted, low + third);
  const std::span<const float> running(std::ranges::upper_bound(sorted, high - third),
                                       sorted.end());
  if (running.size() < kGroupMin) return {};
  const std::size_t between =
      sorted.size() - running.size() - static_cast<std::size_t>(rests_end - sorted.begin());
  const bool has_gap = 50 * between < sorted.size() && 4 * between < running.size();
  // Spikes have all kinds of heights.
  const bool is_one_state =
      4 * (quantile(running, 0.75) - quantile(running, 0.25)) < quantile(running, 0.5);
  return has_gap && is_one_state ? running : std::span<const float>();
}

/// True if the values from `least` upwards recur, and last longer than single events do.
bool runs_repeatedly(std::span<const float> values, float least) {
  std::size_t samples = 0, starts = 0;
  for (std::size_t i = 0; i < values.size(); ++i) {
    if (values[i] < least) continue;
    ++samples;
    if (i == 0 || values[i - 1] < least) ++starts;
  }
  return starts >= 3 && 2 * samples >= 3 * starts;
}

/// The running state of `values`, if they have one, must be positive.
void find_level(std::span<const float> values, std::span<const float> sorted, InputLevel& found) {
  found.level = median_of(std::vector<float>(sorted.begin(), sorted.end()));
  for (const double top : {0.98, 0.995, 0.999}) {
    const std::span<const float> running = running_values(sorted, top);
    if (running.empty()) continue;
    // A few such values may also be events, or a fault that nobody has marked.
    const bool are_few = 20 * running.size() < sorted.size();
    found.runs_rarely = are_few && !runs_repeatedly(values, running.front());
    if (!found.runs_rarely) found.level = quantile(running, 0.5);
    return;
  }
}

std::vector<std::size_t> normal_samples(const Dataset& data, const DataSpec& spec) {
  const auto labels = data.labels();
  const auto normal = label_named(spec.normal_class, data.notes().classes);
  std::vector<std::size_t> samples;
  for (std::size_t i = 0; i < data.size(); ++i)
    if (labels.empty() || labels[i] == normal) samples.push_back(i);
  return samples;
}

/// About `most` of the samples. Evenly spaced ones could follow the rhythm of a machine.
std::vector<std::size_t> thinned(std::vector<std::size_t> samples, std::size_t most) {
  if (samples.size() <= most) return samples;
  const std::size_t block = std::clamp<std::size_t>(most / 100, 1, kBlockSamples);
  const std::uint64_t blocks = samples.size() / block, taken = most / block;
  std::vector<std::size_t> some;
  for (std::uint64_t part = 0; part < taken; ++part) {
    const std::uint64_t from = blocks * part / taken, to = blocks * (part + 1) / taken;
    const auto first = static_cast<std::size_t>(from + mix(part, 1) % (to - from)) * block;
    for (std::size_t i = first; i < first + block; ++i) some.push_back(samples[i]);
  }
  return some;
}

/// The values of each column that are not missing. A window gives its last row.
std::vector<std::vector<float>> columns_of(const Dataset& data,
                                           std::span<const std::size_t> samples) {
  const Dataset* windows = data.window_rows();
  const FeatureRows& rows = (windows != nullptr ? *windows : data).rows();
  std::vector<std::vector<float>> columns(data.columns_count());
  RowBuffer buffer;
  for (const std::size_t sample : samples) {
    const auto row = rows.read(windows != nullptr ? data.last_row(sample) : sample, 1, buffer);
    if (!row) return std::vector<std::vector<float>>(columns.size());
    std::visit(
        [&](const auto& cells) {
          for (std::size_t c = 0; c < columns.size(); ++c)
            if (const auto value = static_cast<float>(cells[c]); std::isfinite(value))
              columns[c].push_back(value);
        },
        *row);
  }
  return columns;
}

bool is_word_or_time(const std::string& input, const std::vector<std::string>& words_and_times) {
  return std::ranges::any_of(words_and_times, [&](const std::string& column) {
    return input == column || input.starts_with(derived_name(column, ""));
  });
}

/// True if values of 0 and 1 may have these moments, after rounded().
bool may_be_switch(double mean, double variance, std::uint64_t samples) {
  const double rounding = 2 * rounding_share(samples) * std::sqrt(variance);
  return std::abs(variance - mean * (1 - mean)) <= rounding + variance / 4;
}

/// True if the input has two values in the whole fleet, as far as one board can tell.
bool is_switch(const InputLevel& own, float fleet_mean, float fleet_deviation) {
  if (own.has_more_values) return false;
  if (own.low < own.high) return own.low <= fleet_mean && fleet_mean <= own.high;
  const float variance_of_switch = fleet_mean * (1 - fleet_mean);
  return (own.low == 0 || own.low == 1) && variance_of_switch > 0 &&
         2 * fleet_deviation * fleet_deviation >= variance_of_switch;
}

}  // namespace levels_detail

std::optional<std::int32_t> label_named(const std::string& name,
                                        const std::vector<std::string>& classes) {
  if (const auto found = std::ranges::find(classes, name); found != classes.end())
    return static_cast<std::int32_t>(found - classes.begin());
  std::int32_t number = 0;
  const auto [end, error] = std::from_chars(name.data(), name.data() + name.size(), number);
  const bool is_number = error == std::errc() && end == name.data() + name.size() && number >= 0;
  return classes.empty() && is_number ? std::optional(number) : std::nullopt;
}

Status check_normal_samples(const Dataset& data, const DataSpec& spec) {
  const std::size_t count = levels_detail::normal_samples(data, spec).size();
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
  if (values.empty()) return {.has_more_values = true};
  std::vector<float> sorted = values;
  std::ranges::sort(sorted);
  InputLevel found{.low = sorted.front(), .high = sorted.back()};
  found.has_more_values = std::ranges::any_of(
      sorted, [&](float value) { return value != found.low && value != found.high; });
  // A vacuum, or the current of a battery, is negative while the machine runs.
  const bool is_negative =
      -levels_detail::quantile(sorted, 0.001) > levels_detail::quantile(sorted, 0.999);
  if (is_negative) {
    std::ranges::transform(values, values.begin(), std::negate());
    std::ranges::transform(sorted, sorted.begin(), std::negate());
    std::ranges::reverse(sorted);
  }
  levels_detail::find_level(values, sorted, found);
  if (is_negative) found.level = -found.level.value_or(0);
  return found;
}

std::vector<InputLevel> levels_of(const Dataset& data, const DataSpec& spec) {
  using namespace levels_detail;
  const std::size_t most = std::clamp(kValuesMax / data.columns_count(), kGroupMin, kSamplesMax);
  const std::vector<std::string> words_and_times = derived_features(spec);
  const std::vector<std::string>& names = data.notes().columns;
  std::vector<InputLevel> levels;
  for (std::vector<float>& values : columns_of(data, thinned(normal_samples(data, spec), most))) {
    const std::size_t column = levels.size();
    const bool has_level =
        column >= names.size() || !is_word_or_time(names[column], words_and_times);
    levels.push_back(has_level ? level_of(std::move(values)) : InputLevel());
  }
  return levels;
}

std::string levels_warning(const Dataset& data, const DataSpec& spec) {
  const std::vector<InputLevel> levels = levels_of(data, spec);
  const std::vector<std::string>& columns = data.notes().columns;
  std::vector<std::string> names;
  for (std::size_t c = 0; c < std::min(levels.size(), columns.size()); ++c)
    if (levels[c].runs_rarely && levels[c].has_more_values) names.push_back(columns[c]);
  if (names.empty()) return "";
  return "the level of " + names_text(names) +
         " is near zero, because the few other values are single rows or do not recur. If the "
         "machine runs only in those rows, it will miss the faults of other machines; log it more "
         "often or for longer";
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
      is_switch =
          is_switch && levels_detail::may_be_switch(part.mean[e], part.variance[e], part.samples);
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
