#include <algorithm>
#include <cmath>
#include <limits>
#include <map>
#include <optional>
#include <set>

#include "core/base/check.hpp"
#include "core/base/digest.hpp"
#include "core/base/text.hpp"
#include "core/data/dataset.hpp"
#include "core/data/levels.hpp"
#include "core/data/names.hpp"
#include "core/data/storage/column_moments.hpp"

namespace signet {
namespace {

constexpr double kNoValue = std::numeric_limits<double>::quiet_NaN();
constexpr int kMagnitudeOfOne = 128, kMagnitudeBits = 4;
constexpr int kMostlyEmpty = 6;  // tenths

/// Mean and variance of `count` > 0 bytes from exact integer sums. Sums are centred on the nearest
/// integer, to avoid a loss of precision. Unsigned overflow cancels out, because the result fits.
void finish_bytes(std::uint64_t count, std::uint64_t sum, std::uint64_t squares, double& mean,
                  double& variance) {
  const auto n = static_cast<double>(count);
  const std::uint64_t centre = (sum + count / 2) / count;
  const std::uint64_t spread = squares + centre * (centre * count - 2 * sum);
  const auto rest = static_cast<double>(static_cast<std::int64_t>(sum - centre * count)) / n;
  mean = static_cast<double>(centre) + rest;
  variance = std::max(0.0, static_cast<double>(spread) / n - rest * rest);
}

// Both functions set the entries that have values; all others stay NaN.
Status summarise_bytes(const FeatureRows& rows, std::size_t features_count, DataSummary& summary) {
  // Sums are always computed per feature; those of all features are their sums.
  std::vector<std::uint64_t> sum(features_count), squares(features_count);
  Status read = rows.for_each([&](const FeatureView& view) {
    const auto raw = std::get<std::span<const std::uint8_t>>(view);
    for (std::size_t row = 0; row < raw.size(); row += features_count)
      for (std::size_t f = 0; f < features_count; ++f) {
        const std::uint64_t value = raw[row + f];
        sum[f] += value;
        squares[f] += value * value;
      }
  });
  if (!read) return read;
  const bool together = summary.mean.size() == 1;
  for (std::size_t f = 1; together && f < features_count; ++f) {
    sum[0] += sum[f];
    squares[0] += squares[f];
  }
  const std::uint64_t count = together ? rows.size() * features_count : summary.samples;
  for (std::size_t e = 0; e < summary.mean.size(); ++e)
    finish_bytes(count, sum[e], squares[e], summary.mean[e], summary.variance[e]);
  return {};
}

void set_means(const ColumnMoments& columns, DataSummary& summary) {
  bool has_gaps = false;
  for (std::size_t e = 0; e < columns.width(); ++e) {
    if (columns.count(e) > 0) summary.mean[e] = columns.mean(e);
    has_gaps = has_gaps || columns.count(e) < summary.samples;
  }
  for (std::size_t e = 0; has_gaps && e < columns.width(); ++e)
    summary.values.push_back(columns.count(e));
}

void set_variances(const ColumnMoments& centred, DataSummary& summary) {
  for (std::size_t e = 0; e < centred.width(); ++e)
    if (centred.count(e) > 0) summary.variance[e] = centred.variance(e);
}

/// `each_part` calls its argument for successive blocks of complete rows. All features are one
/// column if the summary has one entry.
template <typename EachPart>
Status summarise_floats(const EachPart& each_part, DataSummary& summary) {
  ColumnMoments columns(summary.mean.size());
  const auto add = [&](std::span<const float> rows) { columns.add(rows); };
  if (auto summed = each_part(add); !summed) return summed;
  set_means(columns, summary);
  columns = ColumnMoments(summary.mean);
  Status spread = each_part(add);
  set_variances(columns, summary);
  return spread;
}

Status summarise_columns(const FeatureRows& rows, std::size_t features_count,
                         DataSummary& summary) {
  if (summary.mean.size() != features_count)
    return summarise_floats([&](const auto& visit) { return rows.for_each_float(visit); }, summary);
  const auto plain = rows.moments(), centred = rows.centred_moments();
  if (!plain || !centred) return plain ? centred.error() : plain.error();
  set_means(*plain, summary);
  set_variances(*centred, summary);
  return {};
}

/// If the rows cannot be read, the statistics become NaN, which the coordinator ignores.
void summarise_rows(const FeatureRows& rows, std::size_t features_count, DataSummary& summary) {
  const Status read = rows.are_bytes() ? summarise_bytes(rows, features_count, summary)
                                       : summarise_columns(rows, features_count, summary);
  if (read) return;
  std::ranges::fill(summary.mean, kNoValue);
  std::ranges::fill(summary.variance, kNoValue);
}

std::optional<Error> check_parts(std::span<const DataSummary> parts) {
  std::uint64_t total = 0;
  for (std::size_t i = 0; i < parts.size(); ++i) {
    const DataSummary& part = parts[i];
    const std::string name = "agent number " + std::to_string(i + 1);
    if (part.variance.size() != part.mean.size())
      return Error{ErrorKind::Mismatch, name + " reports " + std::to_string(part.mean.size()) +
                                            " means but " + std::to_string(part.variance.size()) +
                                            " variances; these numbers must be equal"};
    if (part.mean.size() != parts[0].mean.size())
      return Error{ErrorKind::Mismatch, name + " reports " + std::to_string(part.mean.size()) +
                                            " features, but the first agent reports " +
                                            std::to_string(parts[0].mean.size()) +
                                            "; all agents must use data of the same shape"};
    if (part.samples > std::numeric_limits<std::uint64_t>::max() - total)
      return Error{ErrorKind::Mismatch, name + " claims " + std::to_string(part.samples) +
                                            " samples, which brings the total above 2^64"};
    total += part.samples;
  }
  if (total == 0)
    return Error{ErrorKind::Mismatch, "none of the " + std::to_string(parts.size()) +
                                          " agents has any samples; add data to at least one"};
  return std::nullopt;
}

/// The names are sent with the statistics in one message. If there are too many, they are not sent,
/// and the columns have the order of each file.
std::vector<std::string> names_for_summary(const std::vector<std::string>& names,
                                           std::size_t entries) {
  constexpr std::size_t bytes_max = std::size_t{4'000'000}, bytes_each = 12;
  std::size_t bytes = (2 * sizeof(double) + 1) * entries;
  for (const std::string& name : names) bytes += name.size() + bytes_each;
  return bytes <= bytes_max ? names : std::vector<std::string>();
}

/// Accumulates one entry over all parts.
struct Union {
  double count = 0, mean = 0, squares = 0;

  void add(double more, double more_mean, double more_variance) {
    const double total = count + more;
    const double delta = more_mean - mean;
    mean += delta * (more / total);
    squares += more_variance * more + delta * delta * (count * (more / total));
    count = total;
  }
};

/// True if targets have about the magnitude of a new network's outputs, so that they need no
/// normalisation.
bool is_usual_size(double mean, double variance) {
  constexpr double mean_max = 10, deviation_min = 0.1, deviation_max = 10;
  const double deviation = std::sqrt(variance);
  const bool constant = variance == 0;
  return std::abs(mean) <= mean_max && deviation <= deviation_max &&
         (deviation >= deviation_min || constant);
}

/// Adds a scale with finite values and a deviation that can be used as a divisor.
void add_scale(double mean, double variance, std::vector<float>& means,
               std::vector<float>& deviations) {
  constexpr double largest = std::numeric_limits<float>::max();
  constexpr double smallest = std::numeric_limits<float>::min();  // its reciprocal is finite
  // The comparisons are false for NaN, which then gets the neutral value.
  const double deviation = std::sqrt(variance);
  const bool usable = deviation >= smallest && deviation <= largest;
  means.push_back(std::abs(mean) <= largest ? static_cast<float>(mean) : 0.0F);
  deviations.push_back(usable ? static_cast<float>(deviation) : 1.0F);
}

void add_input_scales(const DataSummary& summary, Normalisation& scales) {
  // A column that no board has seen must not disturb a prediction when it appears.
  constexpr float kDeviationsBelow = 2.5F, kIgnoring = 1e12F;
  for (std::size_t e = 0; e < summary.mean.size(); ++e) {
    add_scale(summary.mean[e], summary.variance[e], scales.mean, scales.deviation);
    if (e >= summary.empty_tenths.size() || summary.empty_tenths[e] < kMostlyEmpty) continue;
    const float below = scales.mean[e] - kDeviationsBelow * scales.deviation[e];
    if (std::isfinite(below)) scales.mean[e] = below;
    if (std::isnan(summary.mean[e])) scales.deviation[e] = kIgnoring;
  }
}

std::vector<std::uint8_t> empty_tenths_of(const DataSummary& summary) {
  std::vector<std::uint8_t> tenths(summary.values.size());
  for (std::size_t e = 0; e < tenths.size(); ++e)
    tenths[e] = static_cast<std::uint8_t>(
        (10 * (summary.samples - summary.values[e]) + summary.samples / 2) / summary.samples);
  if (!tenths.empty() && std::ranges::max(tenths) < kMostlyEmpty) tenths.clear();
  return tenths;
}

void pool_empty_tenths(std::span<const DataSummary> parts, DataSummary& pooled) {
  std::vector<double> sums;
  for (const DataSummary& part : parts) {
    if (part.empty_tenths.size() != pooled.mean.size()) continue;
    sums.resize(pooled.mean.size());
    for (std::size_t e = 0; e < sums.size(); ++e)
      sums[e] += static_cast<double>(part.samples) * std::min(10, int{part.empty_tenths[e]});
  }
  for (const double sum : sums)
    pooled.empty_tenths.push_back(
        static_cast<std::uint8_t>(std::lround(sum / static_cast<double>(pooled.samples))));
}

/// Rounds `value` to a multiple of the first power of two above `step`. Exact on all machines.
double round_to(double value, double step) {
  if (!(step > 0) || !std::isfinite(step)) return value;
  const double unit = std::ldexp(1.0, std::ilogb(step) + 1);
  return std::round(value / unit) * unit + 0.0;  // -0 would tell the sign
}

/// Zeros have the magnitude of ones, so that it says nothing about a column of both.
std::uint8_t magnitude_of(double mean, double variance) {
  const double size = std::sqrt(mean * mean + variance);
  if (!std::isfinite(size)) return 0;
  const int bits = size > 0 ? std::ilogb(size) + kMagnitudeBits / 2 : 0;
  return static_cast<std::uint8_t>((bits + kMagnitudeBits * kMagnitudeOfOne) / kMagnitudeBits);
}

/// See rounded(). Returns the magnitudes.
std::vector<std::uint8_t> round_moments(std::uint64_t samples,
                                        std::span<const std::uint64_t> values,
                                        std::span<double> mean, std::span<double> variance) {
  std::vector<std::uint8_t> magnitude;
  for (std::size_t e = 0; e < mean.size(); ++e) {
    const std::uint64_t count = values.empty() ? samples : std::min(samples, values[e]);
    if (count < kGroupMin) {
      magnitude.resize(mean.size());
      magnitude[e] = magnitude_of(mean[e], variance[e]);
      mean[e] = variance[e] = kNoValue;
      continue;
    }
    const double share = rounding_share(count);
    variance[e] = round_to(variance[e], share * variance[e]);
    mean[e] = round_to(mean[e], share * std::sqrt(variance[e]));
  }
  return magnitude;
}

Union union_of_magnitudes(std::span<const DataSummary> parts,
                          std::vector<std::uint8_t> DataSummary::* magnitude, std::size_t e) {
  Union all;
  for (const DataSummary& part : parts)
    if (part.samples > 0 && e < (part.*magnitude).size() && (part.*magnitude)[e] > 0)
      all.add(static_cast<double>(part.samples), 0,
              std::ldexp(1.0, 2 * kMagnitudeBits * ((part.*magnitude)[e] - kMagnitudeOfOne)));
  return all;
}

/// Combines the entries of `mean` and `variance` over all parts. `mean` is NaN for entries without
/// values.
void pool_entries(std::span<const DataSummary> parts, std::vector<double> DataSummary::* mean,
                  std::vector<double> DataSummary::* variance,
                  std::vector<std::uint8_t> DataSummary::* magnitude, DataSummary& pooled) {
  for (std::size_t e = 0; e < (parts[0].*mean).size(); ++e) {
    Union all;
    for (const DataSummary& part : parts)
      if (part.samples > 0 && std::isfinite((part.*mean)[e]) && std::isfinite((part.*variance)[e]))
        all.add(static_cast<double>(part.samples), (part.*mean)[e], (part.*variance)[e]);
    if (all.count == 0) all = union_of_magnitudes(parts, magnitude, e);
    (pooled.*mean).push_back(all.count > 0 ? all.mean : kNoValue);
    (pooled.*variance).push_back(all.count > 0 ? all.squares / all.count : kNoValue);
  }
}

/// The class names of all parts: sorted by value if all are numbers, else by their bytes.
std::vector<std::string> union_of_classes(std::span<const DataSummary> parts) {
  std::vector<std::string> all;
  for (const DataSummary& part : parts)
    all.insert(all.end(), part.classes.begin(), part.classes.end());
  sort_classes(all);
  return all;
}

}  // namespace

namespace {

// More classes would make the first messages of agents long.
constexpr std::size_t kClassesCounted = 1024;

std::vector<std::uint32_t> samples_of_classes(std::span<const std::int32_t> labels) {
  std::vector<std::uint32_t> counts;
  for (const std::int32_t label : labels) {
    const auto c = static_cast<std::size_t>(label);
    if (c >= kClassesCounted) return {};
    if (c >= counts.size()) counts.resize(c + 1);
    ++counts[c];
  }
  return counts;
}

}  // namespace

DataSummary Dataset::summarise(std::size_t entries) const {
  SIGNET_CHECK(entries == 0 || entries == 1 || entries == columns_count(),
               "a summary is of nothing, of all features together or of each");
  DataSummary summary;
  summary.samples = size_;
  summary.mean.assign(entries, kNoValue);
  summary.variance.assign(entries, kNoValue);
  if (rows_) {
    DataSummary of_rows = rows_->summarise(entries);
    summary.mean = std::move(of_rows.mean);
    summary.variance = std::move(of_rows.variance);
    summary.values = std::move(of_rows.values);
  } else if (entries > 0 && size_ > 0) {
    summarise_rows(features_, features_count_, summary);
    if (entries == features_count_ && derive_ == Derive::None &&
        !(labels_.empty() && targets_.empty()))
      summary.empty_tenths = empty_tenths_of(summary);
  }
  summary.columns = names_for_summary(notes_->columns, entries);
  if (notes_->classes_gathered) summary.classes = notes_->classes;
  summary.class_samples = samples_of_classes(labels_);
  if (!labels_.empty()) summary.labels_digest = digest(std::as_bytes(labels()));
  summary.lines_left_out = notes_->lines_left_out;
  summary.slow_rows = notes_->slow_rows;
  summary.has_unreadable_times = notes_->has_unreadable_times;
  summary.left_out_percent = notes_->left_out_percent;
  summary.often_empty = names_for_summary(notes_->often_empty, 0);
  summary.row_interval_ms = notes_->rows.interval_ms;
  if (targets_.empty()) return summary;
  DataSummary targets;
  targets.samples = size_;
  targets.mean.assign(targets_count(), kNoValue);
  targets.variance.assign(targets_count(), kNoValue);
  const auto all = [&](const auto& visit) {
    visit(std::span<const float>(targets_));
    return Status();
  };
  SIGNET_CHECK(summarise_floats(all, targets), "targets are in memory");
  summary.target_mean = std::move(targets.mean);
  summary.target_variance = std::move(targets.variance);
  return summary;
}

double rounding_share(std::uint64_t samples) {
  // A sample must be this many deviations from the mean to move it by a whole step.
  constexpr double deviations_min = 8;
  const auto n = static_cast<double>(samples);
  return std::max(std::sqrt(n), deviations_min) / n;
}

DataSummary rounded(DataSummary summary) {
  summary.magnitude =
      round_moments(summary.samples, summary.values, summary.mean, summary.variance);
  summary.target_magnitude =
      round_moments(summary.samples, {}, summary.target_mean, summary.target_variance);
  return summary;
}

Result<DataSummary> pool(std::span<const DataSummary> parts) {
  if (auto error = check_parts(parts)) return *std::move(error);
  DataSummary pooled;
  for (const DataSummary& part : parts) pooled.samples += part.samples;
  pool_entries(parts, &DataSummary::mean, &DataSummary::variance, &DataSummary::magnitude, pooled);
  const std::size_t targets = parts[0].target_mean.size();
  if (std::ranges::all_of(parts, [&](const DataSummary& part) {
        return part.target_mean.size() == targets && part.target_variance.size() == targets;
      }))
    pool_entries(parts, &DataSummary::target_mean, &DataSummary::target_variance,
                 &DataSummary::target_magnitude, pooled);
  const auto named =
      std::ranges::find_if(parts, [](const DataSummary& part) { return !part.columns.empty(); });
  if (named != parts.end()) pooled.columns = named->columns;
  pooled.classes = union_of_classes(parts);
  pool_empty_tenths(parts, pooled);
  for (const DataSummary& part : parts) pooled.lines_left_out += part.lines_left_out;
  return pooled;
}

std::vector<std::string> fleet_absences(std::span<const DataSummary> boards) {
  std::map<std::string, std::size_t> counts;
  for (const DataSummary& board : boards)
    for (const std::string& column : std::set(board.often_empty.begin(), board.often_empty.end()))
      ++counts[column];
  std::vector<std::string> columns;
  for (const auto& [column, count] : counts)
    if (count >= 2 && 2 * count > boards.size()) columns.push_back(column);
  return columns;
}

Normalisation normalisation_from(const DataSummary& pooled) {
  SIGNET_CHECK(pooled.mean.size() == pooled.variance.size(), "a variance for every mean");
  Normalisation result;
  add_input_scales(pooled, result);
  bool far = false;
  for (std::size_t e = 0; e < pooled.target_mean.size(); ++e)
    far = far || !is_usual_size(pooled.target_mean[e], pooled.target_variance[e]);
  for (std::size_t e = 0; far && !pooled.mean.empty() && e < pooled.target_mean.size(); ++e)
    add_scale(pooled.target_mean[e], pooled.target_variance[e], result.target_mean,
              result.target_deviation);
  result.columns = pooled.columns;
  result.classes = pooled.classes;
  return result;
}

Normalisation own_normalisation(const DataSummary& own, const Normalisation& run) {
  const auto ordered = in_order(own, run.columns);
  SIGNET_CHECK(ordered, "the columns were compared with those of the run");
  if (!own.levels.empty()) {
    Normalisation centred = run;
    use_levels(ordered->levels, centred);
    return centred;
  }
  Normalisation result{.mean = {},
                       .deviation = {},
                       .columns = run.columns,
                       .classes = run.classes,
                       .often_empty = run.often_empty};
  add_input_scales(*ordered, result);
  for (std::size_t e = 0; e < own.target_mean.size(); ++e)
    add_scale(own.target_mean[e], own.target_variance[e], result.target_mean,
              result.target_deviation);
  return result;
}

Result<DataSummary> in_order(DataSummary summary, const std::vector<std::string>& columns) {
  if (columns.empty() || summary.columns.empty() || summary.columns == columns) return summary;
  const auto order = order_of(columns, summary.columns, "columns");
  if (!order) return order.error();
  const auto reorder = [&]<typename T>(std::vector<T>& entries) {
    if (entries.size() != order->size()) return;  // one entry for all columns, or none
    std::vector<T> sorted;
    for (const std::size_t place : *order) sorted.push_back(entries[place]);
    entries = std::move(sorted);
  };
  reorder(summary.mean);
  reorder(summary.variance);
  reorder(summary.magnitude);
  reorder(summary.values);
  reorder(summary.empty_tenths);
  reorder(summary.levels);
  const std::vector<std::int8_t> before = summary.directions.entries;
  for (std::size_t first = 0; first + order->size() <= before.size(); first += order->size())
    for (std::size_t i = 0; i < order->size(); ++i)
      summary.directions.entries[first + i] = before[first + (*order)[i]];
  summary.columns = columns;
  return summary;
}

Status check_normalisation(const DataSummary& summary, const Normalisation& normalisation,
                           std::size_t features, std::size_t targets) {
  const std::size_t entries = normalisation.mean.size();
  if ((entries > 1 || !normalisation.whitening.units.empty()) && entries != features)
    return Error{ErrorKind::Mismatch, "the normalisation is for " + std::to_string(entries) +
                                          " features, but the data have " +
                                          counted(features, "feature")};
  const std::size_t scaled = normalisation.target_mean.size();
  if (scaled != 0 && scaled != targets)
    return Error{ErrorKind::Mismatch, "the normalisation is for " + counted(scaled, "target") +
                                          ", but the data have " + counted(targets, "target")};
  if (auto ordered = in_order(summary, normalisation.columns); !ordered) return ordered.error();
  return {};
}

}  // namespace signet
