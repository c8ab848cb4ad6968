// data.normalise = "level". Machines of one kind run at different levels, but a fault moves their
// readings alike. Each board therefore subtracts its own *level* from each input, and all divide by
// one scale, the spread within boards. docs/faults.md has the method and its limits.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/base/result.hpp"
#include "core/data/settings/spec.hpp"
#include "core/data/summary.hpp"

namespace signet {

class Dataset;

/// The number of the class `name` among `classes`. Without these, labels are their own numbers.
std::optional<std::int32_t> label_named(const std::string& name,
                                        const std::vector<std::string>& classes);

/// The samples of the normal class. In data without labels, all samples count as normal.
std::vector<std::size_t> normal_samples(const Dataset& data, const DataSpec& spec);

/// Fails with Mismatch unless `data` have kGroupMin normal_samples().
Status check_normal_samples(const Dataset& data, const DataSpec& spec);

/// The level of one input: the median of the `values` that are at least a tenth of their 95th
/// percentile, both taken by size. Smaller ones are those of a machine at rest. None may be NaN.
InputLevel level_of(std::vector<float> values);

/// The level of each column in these samples, of which 50,000 at most are used. Words and times
/// have none, and neither has any column if the rows cannot be read.
std::vector<InputLevel> levels_in(const Dataset& data, const DataSpec& spec,
                                  std::vector<std::size_t> samples);
/// The `trained` samples, which are some of `all`, with no larger share of rests than `all` have.
/// The column in which that share is most in excess tells the rests. Empty if fewer than kGroupMin
/// other samples would remain.
std::vector<std::size_t> with_usual_rests(const Dataset& data, std::vector<std::size_t> trained,
                                          std::vector<std::size_t> all);
/// DataNotes::levels, or else those in the normal_samples().
std::vector<InputLevel> levels_of(const Dataset& data, const DataSpec& spec);

/// Names the columns whose level may be that of a machine at rest; "" if there are none.
std::string levels_warning(const Dataset& data, const DataSpec& spec);

/// True if values of 0 and 1 may have these moments, after rounded().
bool may_be_switch(double mean, double variance, std::uint64_t samples);

/// Replaces the variances in `pooled` by the spread within its `parts`. Columns of 0 and 1 keep
/// theirs, because they are not centred.
void use_spread_within(std::span<const DataSummary> parts, DataSummary& pooled);

/// Replaces the means of `run` by a board's `levels`, which are in the same order. Columns of 0
/// and 1 keep theirs, so that a switch means the same on all boards.
void use_levels(std::span<const InputLevel> levels, Normalisation& run);

}  // namespace signet
