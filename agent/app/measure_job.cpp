#include "agent/app/measure_job.hpp"

#include <string>

#include "agent/label/board_logs.hpp"
#include "agent/model/saved_jobs.hpp"
#include "core/data/eras.hpp"
#include "core/input/periods/log_periods.hpp"
#include "core/input/periods/unused_marks.hpp"
#include "core/platform/files/data_files.hpp"
#include "core/platform/log.hpp"
#include "core/platform/process/environment.hpp"

namespace signet {

namespace {

/// It does not depend on the order of the periods, or on the table that has them.
std::uint64_t marks_digest(const Job& job, const std::string& path, const DataFiles& files,
                           const Dataset* samples) {
  const auto sources = find_with_periods(job.data, path, Part::Train, files, true);
  if (!sources) return 0;
  const LogPeriods periods(job.data, sources->files, files, LogPeriods::Use::Labels);
  std::uint64_t sum = 0;
  for (const auto& [name, table] : periods.tables())
    for (const Period& period : table.periods)
      if (!period.label.empty())
        sum += hash_text(period_time_text(period.from) +
                         (period.to ? period_time_text(*period.to) : "") + period.label + "\n" +
                         period.group);
  if (samples == nullptr || job.normalise != Normalise::Level) return sum;
  for (const auto& [column, eras] : find_eras(*samples, job.data))
    for (const ColumnEras::Era& era : eras.older)
      sum += mix(hash_text(column), static_cast<std::uint64_t>(era.until_ms));
  return sum;
}

}  // namespace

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
  if (takes_labels_from_periods(job.data) && !config.privacy.epsilon_max)
    sizes->marks_digest = marks_digest(job, path, config.own_files(plain_files()), data.measured());
  for (const std::string& remark :
       unused_marks(job.data, path, *sizes, config.own_files(plain_files()))) {
    log_warning("{}", remark);
    sizes->has_unused_marks = true;
  }
  return sizes;
}

}  // namespace signet
