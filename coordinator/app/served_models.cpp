#include "coordinator/app/served_models.hpp"

#include <algorithm>
#include <filesystem>
#include <map>
#include <string>
#include <tuple>
#include <utility>

#include "coordinator/app/continuation.hpp"
#include "coordinator/daemon/calendar.hpp"
#include "coordinator/round/admission/data_comparison.hpp"
#include "coordinator/runs/run_history.hpp"
#include "coordinator/runs/run_offer.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"
#include "core/export/model_files.hpp"
#include "core/platform/clock.hpp"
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
          .normal_class = job.data.normal_class,
          .epsilon = job.privacy.epsilon};
}

/// The first loss is the scale of the others. That of a continued run is too low for this.
TrainingLosses losses_of(const StatusAnswer& status, const Job& job, const JobHistory& known) {
  TrainingLosses losses{std::string(loss_kind_name(job.model.loss)),
                        status.quality.start_train_loss, status.quality.end_train_loss};
  if (!status.continued.empty()) losses.first = known.reference.losses.first;
  return losses;
}

/// In a classifier, far values may be the very fault that the board needs the model for. With
/// running inputs, each board scores with a baseline of its own values.
bool is_harmed_by_odd_data(const Job& job) {
  return !has_accuracy(job.model.loss) && job.data.series.derive != Derive::Running;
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
  attendance.run.losses = losses_of(run.status, *job, models.deployments().history(run.status.job));
  attendance.run.compares_losses = run.status.quality.boards == 0 && !job->privacy.enabled() &&
                                   !takes_labels_from_periods(job->data);
  attendance.run.is_useful = has_useful_model(run.status);
  for (const AgentAnswer& agent : run.agents) {
    const bool is_in = run.participants.contains(agent.name);
    BoardFindings found = agent.findings;
    if (!models.knows(agent.name) || (!is_in && found.attendance.took_part())) continue;
    // A forecast falls back on the trivial answer by itself.
    if (run.status.quality.is_of_network) found.loses_to_trivial = false;
    if (found.outvoted && is_harmed_by_odd_data(*job)) attendance.odd_boards.insert(agent.name);
    if (is_in && run.status.round > 0) attendance.joined.insert(agent.name);
    attendance.boards[agent.name] = std::move(found);
  }
  return attendance;
}

/// Reads a run's figures into its job's history.
void read_figures(const RunFolders& folders, const std::string& job, std::uint64_t number,
                  bool is_first_reference, ModelServer& models) {
  const auto saved = folders.read(number);
  auto run = saved ? attendance_in(*saved, number, folders, models) : saved.error();
  if (!run) return log_warning("run {} cannot be read: {}", number, run.error().message);
  // The history knows which boards were renamed since.
  const JobHistory& known = models.deployments().history(job);
  if (known.last.number == 0)
    for (const auto& [board, member] : known.boards) run->boards.try_emplace(board, member.last);
  models.note(job, RunRead{*std::move(run), is_first_reference});
}

void restore_references(const RunFolders& folders, const std::string& name, ModelServer& models) {
  const JobHistory& job = models.deployments().history(name);
  std::uint64_t first = job.has_trained() ? 0 : job.good_run().number;
  for (const SavedOffer& one : models.deployments().record().offers)
    if (!job.has_trained() && one.offer.job == name && one.boards.empty()) first = one.number();
  if (first != 0) read_figures(folders, name, first, true, models);
  for (const Reference& reference : {job.reference, job.spare_reference.value_or(Reference())}) {
    if (reference.run == 0 || folders.state_file(reference.run).empty()) continue;
    if (reference.is_unread) read_figures(folders, name, reference.run, false, models);
    if (const std::uint64_t settings = settings_digest(folders, reference.run); settings != 0)
      models.note(name, SettingsRead{reference.run, settings});
  }
}

}  // namespace

void note_failure(const RunFolders& folders, const SaveFailure& failure, const Job& job,
                  ModelServer& models) {
  const Standing standing = failure.awaits_faults ? Standing::NothingToLearn : Standing::Failed;
  RunAttendance run{job.name, finished_run(job, failure.number, unix_time(), folders)};
  for (const auto& [board, attendance] : failure.boards) run.boards[board] = {attendance};
  if (run.boards.empty())
    models.note(job.name, RunNoted{job.name, {failure.number, run.run.time, standing}});
  else
    models.note(job.name, RunEnded{std::move(run), standing});
  std::ignore = models.save_reports(steady_now(), true);
}

Status judge_run(const RunFolders& folders, std::uint64_t number, ModelServer& models) {
  const auto run = folders.read(number);
  const auto attendance = run ? attendance_in(*run, number, folders, models) : run.error();
  if (!attendance) return attendance.error();
  if (!has_useful_model(run->status)) {
    log_info(
        "the model of run {} is not offered to the boards, because the run did not finish with a "
        "useful model; the boards keep their current models",
        number);
    models.note(attendance->job, RunEnded{*attendance, run->status.judged.standing});
    std::ignore = models.save_reports(steady_now(), true);
    return {};
  }
  auto model = offer_of(*run, folders.offered_file(number));
  if (!model) return model.error();
  if (auto ended = models.end_run(*attendance, *std::move(model)); !ended) return ended;
  const JudgedRun& judged = *models.deployments().history(attendance->job).find(number);
  if (judged.standing == Standing::Withheld)
    log_warning("the model of run {} is withheld: {}; `signet status` has the remedy", number,
                judged.withheld.text());
  else
    log_info("offering the model of run {} to all boards", number);
  return {};
}

Status deploy(const RunFolders& folders, const DeployRun& order, ModelServer& models) {
  const auto run = folders.read(order.number);
  if (!run) return run.error();
  for (const std::string& board : order.boards)
    if (!models.knows(board))
      return Error{ErrorKind::Missing, "there is no board " + quoted_text(board) +
                                           "; `signet models` lists the boards"};
  if (const auto job = parse_stored_job(run->result.settings, "job");
      order.new_normal && job && (job->data.format != "csv" || external_parameters(job->model) > 0))
    return Error{ErrorKind::Mismatch, "--new-normal is for jobs that read tables; use --force"};
  auto model = offer_of(*run, folders.offered_file(order.number));
  const auto attendance =
      model ? attendance_in(*run, order.number, folders, models) : model.error();
  if (!attendance) return attendance.error();
  if (auto deployed = models.deploy(order, *attendance, *std::move(model)); !deployed)
    return deployed;
  log_info("offering the model of run {} to {}{}", order.number,
           order.boards.empty() ? "all boards" : names_text(order.boards),
           order.is_forced() ? ", without a comparison with the model in use" : "");
  return {};
}

void restore_histories(std::span<const RunResult> runs, const RunFolders& folders,
                       ModelServer& models) {
  const Deployments& deployments = models.deployments();
  const auto unfinished = folders.unfinished();
  std::vector<RunNoted> events = unrecorded_runs(runs, folders, deployments);
  // Such a run is judged when it is opened again.
  std::erase_if(events, [&unfinished](const RunNoted& one) {
    return unfinished && std::ranges::count(*unfinished, one.run.number) > 0;
  });
  for (const RunNoted& event : events) models.note(event.job, event);
  for (const auto& [name, job] : deployments.record().jobs) {
    const bool lacks_last = job.last.number == 0;
    restore_references(folders, name, models);
    const auto has_rounds = [&runs](const JudgedRun& one) {
      const auto listed = std::ranges::find(runs, std::to_string(one.number), &RunResult::id);
      return listed != runs.end() && listed->round > 0;
    };
    const auto last = std::ranges::find_if(job.runs.rbegin(), job.runs.rend(), has_rounds);
    if (lacks_last && last != job.runs.rend() && last->number > job.last.number)
      read_figures(folders, name, last->number, false, models);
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
    if (std::ranges::count(*unfinished, number) == 0 && !deployments.needs(parse_run_id(run.run)) &&
        !deployments.is_last_of_a_board(run.job, number))
      old.push_back(number);
  }
  return old;
}

}  // namespace signet
