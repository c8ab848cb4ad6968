#include "cli/saved_alarms.hpp"

#include <utility>

#include "coordinator/runs/alarm_folder.hpp"
#include "coordinator/runs/run_offer.hpp"
#include "core/platform/wall_clock.hpp"

namespace signet {

Result<std::vector<AlarmSource>> saved_alarm_sources(const Asked& asked,
                                                     const Error& no_coordinator) {
  if (no_coordinator.kind != ErrorKind::Missing) return no_coordinator;
  const std::string folder = folder_of_runs(asked);
  auto record = load_deployments(folder);
  const auto desk = record ? AlarmFolder(folder).load(AlarmFolder::Damaged::Skip) : record.error();
  if (!desk) return desk.error();
  const Deployments deployments(*std::move(record));
  std::vector<AlarmSource> sources;
  for (const auto& [name, board] : deployments.record().boards)
    sources.push_back(alarm_source(deployments, *desk, name, wall_clock().utc_ms / 1000));
  if (sources.empty()) return no_coordinator;
  log_warning("no coordinator is running; showing what the boards last reported");
  return sources;
}

}  // namespace signet
