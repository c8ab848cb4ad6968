#include "coordinator/app/served_models.hpp"

#include <algorithm>
#include <filesystem>
#include <map>
#include <string>
#include <utility>

#include "coordinator/deployment/withholding.hpp"
#include "coordinator/results/quality_watch.hpp"
#include "coordinator/runs/run_offer.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"
#include "core/export/model_files.hpp"
#include "core/platform/files/dated_name.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/files/plain_file.hpp"
#include "core/platform/log.hpp"

namespace signet {

namespace {

/// Leaves out boards that were revoked or renamed since.
RunAttendance attendance_of(const SavedRun& run, std::uint64_t number, const ModelServer& models) {
  RunAttendance attendance{run.status.job, number, run.result.time, {}, classes_of(run)};
  for (const AgentAnswer& agent : run.agents)
    if (run.participants.contains(agent.name) && models.knows(agent.name))
      attendance.boards[agent.name] = agent.dropped_out ? Attendance::Absent
                                      : agent.odd       ? Attendance::Odd
                                                        : Attendance::Present;
  return attendance;
}

}  // namespace

Status offer_if_good(const RunFolders& folders, std::uint64_t number, ModelServer& models) {
  // The run may have been trained further since it was withheld.
  if (auto cleared = folders.save_withheld(number, ""); !cleared) return cleared;
  const auto run = folders.read(number);
  if (!run) return run.error();
  const RunAttendance attendance = attendance_of(*run, number, models);
  if (!is_good_run(run->status)) {
    log_info(
        "the model of run {} is not offered to the boards, because the run did not finish with a "
        "useful model; the boards keep their current models",
        number);
    if (run->status.round > 0) models.add_run(attendance, false);
    return {};
  }
  const auto job = parse_job(run->result.settings, run->result.state_file);
  if (!job) return job.error();
  std::string why =
      reason_to_withhold(attendance, job->round.offer_needs_all, models.deployments());
  // Boards without held-out samples would take it unseen.
  if (why.empty() && has_risen_unmeasured(run->status.quality))
    why = "its training loss has risen; `signet deploy " + std::to_string(number) +
          "` offers it anyway";
  if (!why.empty()) {
    log_warning("the model of run {} is withheld: {}", number, why);
    models.add_run(attendance, false);
    return folders.save_withheld(number, why);
  }
  auto offer = offer_of(*run, folders.offered_file(number));
  if (!offer) return offer.error();
  offer->automatic = true;
  log_info("offering the model of run {} to all boards", number);
  return models.offer(*std::move(offer), attendance);
}

Status deploy(const RunFolders& folders, const DeployRun& order, ModelServer& models) {
  const auto run = folders.read(order.number);
  if (!run) return run.error();
  for (const std::string& board : order.boards)
    if (!models.knows(board))
      return Error{ErrorKind::Missing, "there is no board " + quoted_text(board) +
                                           "; `signet models` lists the boards"};
  if (const auto job = parse_job(run->result.settings, "job");
      order.new_normal && job && job->data.series.derive != Derive::Running)
    return Error{ErrorKind::Mismatch,
                 "--new-normal is for jobs that find anomalies in tables; use --force"};
  auto offer = offer_of(*run, folders.offered_file(order.number));
  if (!offer) return offer.error();
  offer->boards = order.boards;
  offer->offer.forced = order.force || order.new_normal;
  offer->offer.new_normal = order.new_normal;
  log_info("offering the model of run {} to {}{}", order.number,
           order.boards.empty() ? "all boards" : names_text(order.boards),
           offer->offer.forced ? ", without a comparison with the model in use" : "");
  // A trial on some boards accepts no loss for the others.
  if (!order.boards.empty()) return models.offer(*std::move(offer));
  // Going back to an earlier model does not bring back boards that the job has let go.
  if (const JobRecord* job = models.deployments().job(run->status.job);
      job != nullptr && job->good_run >= order.number && run->status.withheld.empty())
    return models.offer(*std::move(offer));
  const Status offered = models.offer(*std::move(offer), attendance_of(*run, order.number, models));
  return offered ? folders.save_withheld(order.number, "") : offered;
}

void restore_jobs(std::span<const RunResult> runs, const RunFolders& folders, ModelServer& models) {
  const Deployments& deployments = models.deployments();
  for (std::size_t i = runs.size(); i-- > 0;) {
    const RunResult& run = runs[i];
    const auto is_of_run = [&run](const SavedOffer& one) {
      return one.offer.run == parse_run_id(run.run);
    };
    if (deployments.job(run.job) != nullptr ||
        (!run.good && std::ranges::none_of(deployments.record().offers, is_of_run)))
      continue;
    const std::uint64_t number = folders.number_of(run);
    if (number == 0) continue;
    if (const auto saved = folders.read(number))
      models.add_run(attendance_of(*saved, number, models), true);
  }
}

void delete_exported(const std::string& path, const std::string& run) {
  const std::filesystem::path target = link_target(path);
  const auto names = names_in(folder_of(target), target.extension().string());
  if (!names || run.empty()) return;
  for (const std::string& name : *names) {
    if (!name.starts_with(target.stem().string() + ".") || !is_dated_name(name)) continue;
    const std::filesystem::path file = target.parent_path() / name;
    if (const auto labels = read_labels(file); !labels || labels->run() != run) continue;
    Status removed = remove_file(std::filesystem::path(file).replace_extension(".onnx"));
    if (removed) removed = remove_file(file);
    if (!removed) log_warning("{}", removed.error().message);
  }
}

std::vector<std::uint64_t> runs_to_delete(std::span<const RunResult> runs,
                                          const RunFolders& folders, std::size_t keep,
                                          const Deployments& deployments) {
  std::vector<std::uint64_t> old;
  const auto unfinished = folders.unfinished();
  if (keep == 0 || !unfinished) return old;
  std::map<std::string, std::size_t> newer;
  for (std::size_t i = runs.size(); i-- > 0;) {
    const RunResult& run = runs[i];
    const std::uint64_t number = folders.number_of(run);
    // The job of an unreadable run is not known, nor whether its model is in use.
    if (number == 0 || run.state == RunStatus::Unreadable || ++newer[run.job] <= keep) continue;
    if (std::ranges::count(*unfinished, number) == 0 && !deployments.needs(parse_run_id(run.run)))
      old.push_back(number);
  }
  return old;
}

}  // namespace signet
