#include "core/job/board_figures.hpp"

#include "core/data/dataset.hpp"
#include "core/data/levels.hpp"

namespace signet {

Status check_for_normalisation(const Job& job, const Dataset& data) {
  return job.normalise == Normalise::Level ? check_normal_samples(data, job.data) : Status();
}

DataSummary summary_for(const Job& job, const Dataset& data) {
  DataSummary summary = data.summarise(normalised_count(job));
  if (job.normalise == Normalise::Level) summary.levels = levels_of(data, job.data);
  return summary;
}

Normalisation normalisation_for(const Job& job, const Dataset& data, const Normalisation& run) {
  return normalises_on_boards(job) ? own_normalisation(summary_for(job, data), run) : run;
}

std::string normalisation_warning(const Job& job, const Dataset& data) {
  return job.normalise == Normalise::Level ? levels_warning(data, job.data) : "";
}

std::string test_data_warning(const Job& job) {
  if (job.normalise != Normalise::Level) return "";
  return "all test rows are judged by one level, that of their normal rows, so the result is wrong "
         "if they come from several machines; for those, leave out the test data, and run `signet "
         "evaluate` with each board's own model";
}

}  // namespace signet
