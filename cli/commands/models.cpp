#include "cli/board_models.hpp"
#include "cli/commands/commands.hpp"
#include "cli/commands/shared_options.hpp"
#include "cli/orders.hpp"
#include "coordinator/runs/alarm_folder.hpp"
#include "coordinator/runs/run_offer.hpp"
#include "core/platform/wall_clock.hpp"

namespace signet {

namespace {

/// The last reports that `serve` has saved.
Result<std::vector<BoardModelsAnswer>> saved_models(const std::string& folder) {
  auto record = load_deployments(folder);
  if (!record) return record.error();
  const Deployments deployments(*std::move(record));
  const auto desk = AlarmFolder(folder).load(AlarmFolder::Damaged::Skip);
  if (!desk) return desk.error();
  std::vector<BoardModelsAnswer> boards;
  for (const auto& [name, board] : deployments.record().boards)
    add_alarms(desk->book(name), wall_clock().utc_ms / 1000,
               boards.emplace_back(answer_models(deployments, name)));
  if (const auto runs = list_runs(folder, WhichRuns::All)) name_runs(*runs, boards);
  return boards;
}

ExitCode run_models(const Asked& asked) {
  const auto coordinator = connect_to(asked);
  if (!coordinator && coordinator.error().kind != ErrorKind::Missing)
    return asking_failed(coordinator.error());
  const auto boards =
      coordinator ? ask_for_models(*coordinator) : saved_models(folder_of_runs(asked));
  if (!boards)
    return coordinator ? not_done(boards.error()) : failed_with(ExitCode::State, boards.error());
  if (!coordinator && boards->empty()) return asking_failed(coordinator.error());
  if (!coordinator)
    log_warning("no coordinator is running; showing the models that the boards last reported");
  return show_answer(asked.json ? models_json(*boards) : models_table(*boards, asked.layout()));
}

}  // namespace

void add_models_command(CommandLine& line) {
  Command command(line, "models", "List the model that each board uses for each job.");
  command.examples({"sudo signet models"});
  add_table_action(command, run_models);
}

}  // namespace signet
