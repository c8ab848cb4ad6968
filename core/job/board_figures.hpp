// What a job takes from the samples of one board to normalise them.
#pragma once

#include <string>

#include "core/base/result.hpp"
#include "core/data/summary.hpp"
#include "core/job/job.hpp"

namespace signet {

class Dataset;

/// Fails with Mismatch if the job needs a level, and the data have too few normal samples.
Status check_for_normalisation(const Job& job, const Dataset& data);

/// The summary of a board's data, with their levels if the job has them.
DataSummary summary_for(const Job& job, const Dataset& data);

/// The normalisation of a board with these data in a run. The columns must be those of the run.
Normalisation normalisation_for(const Job& job, const Dataset& data, const Normalisation& run);

/// A doubt about the levels of these data; "" if there is none, or the job has no levels.
std::string normalisation_warning(const Job& job, const Dataset& data);

/// The same for test data, which all get one level.
std::string test_data_warning(const Job& job);

}  // namespace signet
