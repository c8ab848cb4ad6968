#pragma once

#include <span>
#include <string>

#include "core/base/result.hpp"
#include "core/data/settings/sizes.hpp"
#include "core/job/job.hpp"

namespace signet {

/// True if the job leaves sizes to the data: model.input, the units of the last layer, or the words
/// of a column of data.categories. Such a job has no network before with_sizes().
bool has_open_sizes(const Job& job);

/// Completes a job. It gets the shape that most boards have, and the classes and words of all of
/// them. `test`, the sizes of the test data, only adds classes. There must be at least one board.
/// Fails with Mismatch if the result is no valid job or network, naming the key to set.
Result<Job> with_sizes(const Job& job, std::span<const DataSizes> boards,
                       const DataSizes& test = {});

/// True if these gathered classes show that no board has marked a period as a fault. with_sizes()
/// then fails with a message that names the command for that.
bool has_only_normal_class(const Job& job, std::span<const std::string> classes);

/// The form of `shape` that the first layers need.
std::vector<std::size_t> input_for(std::vector<std::size_t> shape, const ModelSpec& model);

/// The first board with the shape that most boards have. There must be at least one.
const DataSizes& most_usual(std::span<const DataSizes> boards);

/// Checks the sizes that an agent reports against the limits of jobs. Fails with Malformed.
Status check_sizes(const DataSizes& sizes);

/// Completes a job with the sizes of `saved`, for continuing its run. Sizes stay open if `saved`
/// has none for them.
Job with_sizes_of(Job job, const Job& saved);

/// Sets the units of the last layer if they are omitted, and other keys determine them.
void derive_last_units(Job& job);

}  // namespace signet
