#include "agent/app/measure_job.hpp"

#include <string>

#include "agent/label/board_logs.hpp"
#include "agent/model/saved_jobs.hpp"
#include "core/input/periods/log_periods.hpp"
#include "core/input/periods/unused_marks.hpp"
#include "core/platform/files/data_files.hpp"
#include "core/platform/log.hpp"
#include "core/platform/process/environment.hpp"

namespace signet {

Result<DataSizes> measure_job(const AgentConfig& config, BoardData& data, const Job& job) {
  const std::string& path = config.data_path_of(job.name);
  data.use_path(path);
  auto sizes = data.measure(job.data);
  const BoardModels files = models_of_board(config, service_state_folder());
  // With a wrong table, the job still fits the log, and `label` needs it to name the error.
  const bool fits_log = sizes || is_of_periods(sizes.error());
  const bool writes_files = config.model.every != Duration::zero();
  if (!takes_labels_from_periods(job.data)) {
    remove_saved_job(files, job.name);
  } else if (fits_log && writes_files) {
    save_job(files, job);
  }
  if (!sizes) return sizes;
  for (const std::string& remark :
       unused_marks(job.data, path, *sizes, config.own_files(plain_files()))) {
    log_warning("{}", remark);
    sizes->has_unused_marks = true;
  }
  return sizes;
}

}  // namespace signet
