#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/base/result.hpp"
#include "core/data/outlying_boards.hpp"
#include "core/data/summary.hpp"
#include "core/job/job.hpp"

namespace signet {

/// Requirements for the data of an agent in this run.
struct DataTerms {
  std::uint64_t samples_min = 1;     ///< 0 for private jobs, and if a trainer may come later
  std::size_t entries = 0;           ///< number of normalised quantities
  std::vector<std::string> columns;  ///< names in their common order; empty if unknown
  std::vector<std::string> classes;  ///< classes collected so far
  std::size_t classes_max = 0;       ///< number of classes of the model
  bool begun = false;                ///< the run has begun, and no class can be added
  std::size_t targets_scaled = 0;    ///< number of targets that the run normalises
  std::int64_t row_interval_ms = 0;  ///< of the other agents; 0: any
};

/// The requirements of a run. `others` are the data of ready agents. Before the run begins, they
/// follow from these and the job, to which a coordinator with test data adds the names of their
/// columns and classes.
DataTerms data_terms(const Job& job, const std::optional<Normalisation>& begun_with,
                     std::span<const DataSummary* const> others);

/// Reorders the columns of `data` to the common order. Fails with Mismatch. The message continues
/// after the agent's name, and states its data and the requirements.
Result<DataSummary> fit_to_run(const DataSummary& data, const DataTerms& terms);

/// Which differences between boards spoil the normalisation of this job.
OddData odd_data_of(const Job& job);

/// The pooled summary of all agents that a run begins with, in the common order of fit_to_run().
/// In a job with levels, its variances are those within boards.
DataSummary pool_for_run(std::span<const DataSummary> parts, const Job& job);

/// The normalisation of a run that begins with this pooled summary. It includes classes that only
/// occur in the coordinator's test data.
Normalisation normalisation_for_run(const DataSummary& pooled, const Job& job,
                                    std::span<const DataSummary> parts = {});

}  // namespace signet
