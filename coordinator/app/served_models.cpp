#include "coordinator/app/served_models.hpp"

#include <algorithm>
#include <filesystem>
#include <map>
#include <string>
#include <utility>

#include "coordinator/app/continuation.hpp"
#include "coordinator/daemon/calendar.hpp"
#include "coordinator/deployment/withholding.hpp"
#include "coordinator/round/admission/data_comparison.hpp"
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

FinishedRun finished_run(const Job& job, std::uint64_t number, std::int64_t time,
                         const RunFolders& folders) {
  const RoundSpec& round = job.round;
  return {.number = number,
          .time = time,
          .needs_all = round.offer_needs_all,
          .withhold_days = round.withhold_days,
          .boards_min = round.retrain_share ? round.quorum : round.agents,
          .settings = settings_digest(folders, number),
          .is_useful = false,
          .normal_class = job.data.normal_class};
}

/// The first loss is the scale of the others. That of a continued run is too low for this.
TrainingLosses losses_of(const StatusAnswer& status, const Job& job, const JobRecord* known) {
  TrainingLosses losses{std::string(loss_kind_name(job.model.loss)),
                        status.quality.start_train_loss, status.quality.end_train_loss};
  if (!status.continued.empty() && known != nullptr) losses.first = known->losses.first;
  return losses;
}

/// Spoiled data may raise the first loss of a run, and the margins with it.
void lower_first_loss(const TrainingLosses& own, const JobRecord* known, ModelOffer& offer) {
  if (!offer.first_loss) return;
  const double first = own.first.value_or(*offer.first_loss);
  offer.first_loss =
      known != nullptr ? std::min(first, known->losses.first.value_or(first)) : first;
}

/// Leaves out boards that were revoked or renamed since. Fails like parse_job().
Result<RunAttendance> attendance_in(const SavedRun& run, std::uint64_t number,
                                    const RunFolders& folders, const ModelServer& models) {
  const auto job = parse_stored_job(run.result.settings, run.result.state_file);
  if (!job) return job.error();
  RunAttendance attendance{run.status.job, finished_run(*job, number, run.result.time, folders)};
  attendance.run.classes = classes_of(run);
  std::vector<std::string> gathered;
  for (const ClassRecall& one : attendance.run.classes.recalls)
    if (job->data.gathers_classes) gathered.push_back(one.name);
  attendance.run.alike_classes = alike_classes(gathered);
  attendance.run.loss_has_risen = run.status.model_outcome == ModelOutcome::LossHasRisen;
  attendance.run.losses = losses_of(run.status, *job, models.deployments().job(run.status.job));
  attendance.run.compares_losses = run.status.quality.boards == 0 && !job->privacy.enabled() &&
                                   !takes_labels_from_periods(job->data);
  attendance.run.is_useful = has_useful_model(run.status);
  for (const AgentAnswer& agent : run.agents) {
    const bool is_in = run.participants.contains(agent.name);
    BoardFindings found = agent.findings;
    if (!models.knows(agent.name) || (!is_in && found.attendance.took_part())) continue;
    // A forecast falls back on the trivial answer by itself.
    if (run.status.quality.is_of_network) found.loses_to_trivial = false;
    // In a classifier, far values may be the very fault that the board needs the model for.
    if (found.outvoted && !has_accuracy(job->model.loss))
      attendance.held_back.push_back(agent.name);
    if (is_in && run.status.round > 0 && found.attendance.absence != Absence::Off)
      attendance.joined.insert(agent.name);
    attendance.boards[agent.name] = std::move(found);
  }
  return attendance;
}

}  // namespace

void note_failure(const RunFolders& folders, const SaveFailure& failure, const Job& job,
                  ModelServer& models) {
  if (failure.boards.empty()) return;
  RunAttendance run{job.name, finished_run(job, failure.number, unix_time(), folders)};
  for (const auto& [board, attendance] : failure.boards) run.boards[board] = {attendance};
  models.add_run(run, false);
}

Status offer_if_good(const RunFolders& folders, std::uint64_t number, ModelServer& models) {
  // The run may have been trained further since it was withheld.
  if (auto cleared = folders.save_withheld(number, ""); !cleared) return cleared;
  const auto run = folders.read(number);
  const auto attendance = run ? attendance_in(*run, number, folders, models) : run.error();
  if (!attendance) return attendance.error();
  models.add_run(*attendance, false);
  if (!is_good_run(run->status)) {
    log_info(
        "the model of run {} is not offered to the boards, because the run did not finish with a "
        "useful model; the boards keep their current models",
        number);
    return {};
  }
  if (const Deployments& known = models.deployments(); known.job(run->status.job) != nullptr)
    if (const std::string why = withholding_of(known, run->status.job).text(); !why.empty()) {
      log_warning("the model of run {} is withheld: {}; `signet status` has the remedy", number,
                  why);
      return folders.save_withheld(number, why);
    }
  auto offer = offer_of(*run, folders.offered_file(number));
  if (!offer) return offer.error();
  offer->automatic = true;
  lower_first_loss(attendance->run.losses, models.deployments().job(run->status.job), offer->offer);
  offer->odd_boards = attendance->held_back;
  log_info("offering the model of run {} to all boards", number);
  return models.offer(*std::move(offer), *attendance);
}

Status deploy(const RunFolders& folders, const DeployRun& order, ModelServer& models) {
  const auto run = folders.read(order.number);
  if (!run) return run.error();
  for (const std::string& board : order.boards)
    if (!models.knows(board))
      return Error{ErrorKind::Missing, "there is no board " + quoted_text(board) +
                                           "; `signet models` lists the boards"};
  if (const auto job = parse_stored_job(run->result.settings, "job");
      order.new_normal && job && job->data.series.derive != Derive::Running)
    return Error{ErrorKind::Mismatch,
                 "--new-normal is for jobs that find anomalies in tables; use --force"};
  const JobRecord* job = models.deployments().job(run->status.job);
  if (job != nullptr && job->is_declined(run->status.id) && !order.force && !order.new_normal)
    return Error{ErrorKind::Denied, "the boards have declined the model of run " + run->status.id +
                                        "; to use it anyway, add --force"};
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
  const bool goes_back =
      job != nullptr && job->good_run >= order.number && run->status.withheld.empty();
  const auto attendance = attendance_in(*run, order.number, folders, models);
  const Status offered =
      attendance ? models.offer(*std::move(offer), *attendance, goes_back) : attendance.error();
  return offered ? folders.save_withheld(order.number, "") : offered;
}

void restore_jobs(std::span<const RunResult> runs, const RunFolders& folders, ModelServer& models) {
  const Deployments& deployments = models.deployments();
  std::map<std::string, std::uint64_t> good, last;
  for (const RunResult& run : runs) {
    const JobRecord* job = deployments.job(run.job);
    const std::uint64_t number = folders.number_of(run);
    if (number == 0 || (job != nullptr && job->last.number != 0)) continue;
    const auto is_of_run = [&run](const SavedOffer& one) {
      return one.offer.run == parse_run_id(run.run);
    };
    if (job != nullptr ? job->good_run == number
                       : run.good || std::ranges::any_of(deployments.record().offers, is_of_run))
      good[run.job] = number;
    if (run.round > 0 && (run.state == RunStatus::Done || run.state == RunStatus::Failed))
      last[run.job] = number;
  }
  const auto recorded = deployments.record().jobs;
  const auto add = [&](const std::string& name, std::uint64_t number, bool is_good) {
    const auto saved = folders.read(number);
    auto run = saved ? attendance_in(*saved, number, folders, models) : saved.error();
    if (!run) return log_warning("run {} cannot be read: {}", number, run.error().message);
    // The record knows which boards were forgotten or renamed since.
    if (const auto job = recorded.find(name); job != recorded.end()) {
      run->joined.clear();
      if (is_good) run->run.classes = job->second.classes;
      for (const auto& [board, known] : job->second.boards)
        run->boards.try_emplace(board, known.last);
    }
    models.add_run(*run, is_good);
  };
  for (const auto& [name, job] : recorded)
    if (const std::uint64_t settings = settings_digest(folders, job.good_run); settings != 0)
      models.set_settings(name, settings);
  for (const auto& [name, number] : good) add(name, number, true);
  for (const auto& [name, number] : last)
    if (number > good[name]) add(name, number, false);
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
    if (std::ranges::count(*unfinished, number) == 0 && !deployments.needs(parse_run_id(run.run)) &&
        !deployments.is_last_of_a_board(run.job, number))
      old.push_back(number);
  }
  return old;
}

}  // namespace signet
