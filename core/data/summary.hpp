#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/base/result.hpp"

namespace signet {

/// A board sends no summary and no evaluation of fewer samples than this.
inline constexpr std::size_t kGroupMin = 10;

/// A few vectors in the space of the inputs, with 8 bits for each entry.
struct Directions {
  std::vector<std::int8_t> entries = {};  ///< [directions, inputs]
  std::vector<float> units = {};          ///< of each direction's entries

  bool operator==(const Directions&) const = default;
};

/// Where one input lies on a board in normal operation; see levels.hpp.
struct InputLevel {
  std::optional<float> level = {};  ///< none: the input is a word or a time, or has no values
  bool has_more_values = false;     ///< than 0 and 1
  /// A few values are far larger than the others, so `level` may be that of a machine at rest.
  bool runs_rarely = false;

  bool operator==(const InputLevel&) const = default;
};

/// Number of samples, means and variances. Agents send parts of it (see Disclosure). It has
/// one entry per feature ("feature"), or one for all features ("all").
struct DataSummary {
  std::uint64_t samples = 0;
  std::vector<double> mean;      ///< [entries], in raw units (bytes of IDX images are 0 to 255)
  std::vector<double> variance;  ///< [entries], population variance, in squared raw units
  // Both are NaN for entries without values: there are no samples, or all values are missing.

  /// The same for each target of a regression. Empty if there are none, or from earlier versions.
  std::vector<double> target_mean = {}, target_variance = {};
  /// Names of the features in their order. Empty if the format has none, or from earlier versions.
  std::vector<std::string> columns = {};
  std::vector<std::string> classes = {};  ///< names of the labels, if the job collects them
  std::uint64_t lines_left_out = 0;       ///< lines of the files that could not be read
  /// Number of held-out samples; none: the version of the agent does not support this.
  std::optional<std::uint64_t> held_out = {};
  /// Number of samples of each label, in the order of `classes` if that has names. Empty if there
  /// are no labels. It never leaves the board.
  std::vector<std::uint32_t> class_samples = {};
  /// For each entry whose moments are withheld, the values have a size of about 16^(this - 128).
  /// It is 0 for other entries, and empty if there are only those. See rounded().
  std::vector<std::uint8_t> magnitude = {}, target_magnitude = {};
  std::int64_t row_interval_ms = 0;  ///< see RowTraits

  // These three never leave the board.
  std::vector<std::uint64_t> values = {};  ///< [entries], not missing; empty if none is missing
  std::uint64_t labels_digest = 0;
  std::vector<InputLevel> levels = {};  ///< [entries] with data.normalise = "level", else empty

  Directions directions = {};  ///< see main_directions()
  /// For each entry, the tenths of the samples that lack it. Empty unless one is mostly missing.
  std::vector<std::uint8_t> empty_tenths = {};
  /// The board has too few held-out samples, and evaluates only the recall of its classes.
  bool only_recall = false;
  std::uint64_t slow_rows = 0;                ///< see DataNotes
  std::uint32_t left_out_percent = 0;         ///< see DataNotes
  bool has_unreadable_times = false;          ///< see DataNotes
  std::vector<std::string> often_empty = {};  ///< see DataNotes

  bool operator==(const DataSummary&) const = default;
};

/// `summary` with moments from which no sample follows, even by a comparison with those of other
/// samples. Means and variances are rounded to about their standard error, so that one more sample
/// rarely changes them. Entries of fewer than kGroupMin samples are NaN, and have a magnitude.
DataSummary rounded(DataSummary summary);
/// The step of that rounding for so many samples is once or twice this share of the deviation.
double rounding_share(std::uint64_t samples);

/// Combines the summaries of disjoint data sets (Chan, Golub and LeVeque's pairwise update, 1979).
/// The last bits depend on the order, so that callers must use a fixed one. Entries of a part that
/// are not finite are ignored; if this applies to all parts, the mean is 0 and the deviation is
/// their magnitude, or both are NaN without one. The weight of a part is its number of samples,
/// even if some values are missing. Targets are combined if all parts with samples have them;
/// columns are those of the first part. Fails with Mismatch if the numbers of entries differ, or if
/// all parts are empty.
Result<DataSummary> pool(std::span<const DataSummary> parts);

/// Normalisation of raw samples, x -> (x - mean) / deviation, equal for all agents. One entry is
/// used for all features; without entries, x does not change.
struct Normalisation {
  std::vector<float> mean;
  std::vector<float> deviation;  ///< never 0; 1 for constant features
  /// The same for each target of a regression; empty: targets do not change.
  std::vector<float> target_mean = {}, target_deviation = {};
  std::vector<std::string> columns = {};  ///< order of the features; empty: that of each file
  std::vector<std::string> classes = {};  ///< names of the labels 0, 1, ...; empty: not collected
  /// Afterwards x -> gain (x - sum of v v'x) over these directions v. Model files never have it;
  /// see fold_whitening().
  Directions whitening = {};
  float gain = 1;
  std::vector<std::string> often_empty = {};  ///< see fleet_absences()

  bool operator==(const Normalisation&) const = default;
};
/// The sorted columns that most boards, and at least two, have found often empty. Such an absence,
/// as in a season, is no dead sensor.
std::vector<std::string> fleet_absences(std::span<const DataSummary> boards);

/// Derives a normalisation with finite values. The deviation is the square root of the variance, or
/// 1 if that is 0, not finite, or out of range for a float. A mean that is not finite becomes 0.
/// A mostly empty column gets a "mean" below its values, which its empty cells then stand for.
/// Targets are normalised if features are, and if one of them differs much from the outputs of a
/// new network: with a deviation outside 0.1 to 10, or a mean beyond 10.
Normalisation normalisation_from(const DataSummary& pooled);

/// The names of `run`, with means and deviations from one board's `own` summary. Its targets are
/// always normalised, so that all boards have the same scale. If the summary has levels, they are
/// the means, and the deviations stay those of the run. The columns must be those of the run.
Normalisation own_normalisation(const DataSummary& own, const Normalisation& run);

/// Reorders the entries of `summary` to the order of `columns`. No change if either has no names.
/// Fails with Mismatch if the names differ, listing both.
Result<DataSummary> in_order(DataSummary summary, const std::vector<std::string>& columns);

/// Checks that the columns and targets of this summary fit a received normalisation. Fails with
/// Mismatch, naming the difference.
Status check_normalisation(const DataSummary& summary, const Normalisation& normalisation,
                           std::size_t features, std::size_t targets);

}  // namespace signet
