#include "coordinator/app/served_runs.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "coordinator/app/served_models.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/log.hpp"

namespace signet {

ServedRuns::ServedRuns(Service& service, EventLoop& loop, const RunFolders& folders,
                       std::vector<RunResult> runs)
    : service_(service), loop_(loop), folders_(folders), runs_(std::move(runs)) {
  restore_histories(runs_, folders_, service_.models());
  note_deletions();
  for (const RunResult& run : runs_)
    if (run.state == RunStatus::Unreadable) locked_.insert(folders_.number_of(run));
  service_.set_runs(runs_);
  service_.models().watch_standings([this] {
    if (copy_standings()) service_.set_runs(runs_);
  });
}

bool ServedRuns::copy_standings() {
  bool has_changed = false;
  for (RunResult& run : runs_) {
    const std::uint64_t number = run_number(run.id);
    if (number == 0) continue;
    const JobHistory& job = service_.models().deployments().history(run.job);
    StandingAnswer judged = standing_in(job, number, run.state);
    has_changed = has_changed || judged != run.judged;
    run.judged = std::move(judged);
  }
  return has_changed;
}

void ServedRuns::note_deletions() {
  std::set<std::uint64_t> listed;
  for (const RunResult& run : runs_) listed.insert(run_number(run.id));
  for (const auto& [name, job] : service_.models().deployments().record().jobs)
    for (const JudgedRun& run : std::vector(job.runs))
      if (!listed.contains(run.number)) service_.models().note(name, RunDeleted{run.number});
}

const RunResult* ServedRuns::find(std::uint64_t number) const {
  const auto listed = std::ranges::find(runs_, std::to_string(number), &RunResult::id);
  return listed == runs_.end() ? nullptr : &*listed;
}

std::unique_ptr<RunArchive::Reservation> ServedRuns::reserve(std::uint64_t number) const {
  const OpenedPage* page = service_.page();
  if (page == nullptr) return nullptr;
  return std::make_unique<RunArchive::Reservation>(*page->archive, std::to_string(number));
}

void ServedRuns::list(RunResult run) {
  const auto listed = std::ranges::find(runs_, run.id, &RunResult::id);
  (listed == runs_.end() ? runs_.emplace_back() : *listed) = std::move(run);
  copy_standings();
  service_.set_runs(runs_);
}

void ServedRuns::show_saved(std::uint64_t number, bool has_problem) {
  auto saved = folders_.read(number);
  const auto set_state = [&saved](RunStatus state, const char* why) {
    saved->status.state = saved->result.state = state;
    saved->status.ended = saved->result.ended = why;
  };
  if (!saved) {
    log_warning("run {} cannot be read: {}", number, saved.error().message);
    locked_.insert(number);
    saved = SavedRun{};
    saved->status.id = saved->result.id = std::to_string(number);
    set_state(RunStatus::Unreadable, "its files cannot be read");
    saved->status.state = RunStatus::Failed;  // Scripts know the other word only from the list.
  }
  // The state file could not record that this coordinator has closed the run.
  if (has_problem && saved->status.state == RunStatus::Killed)
    set_state(RunStatus::Stopped, "the run cannot continue");
  if (std::ranges::count(loop_.life().postponed(), number) > 0) {
    set_state(RunStatus::Waiting, "");
    saved->status.waiting = "it reopens after the run of another job";
  }
  list(saved->result);
  loop_.view().set_last_run(std::move(*saved));
}

void ServedRuns::refresh(std::uint64_t number) {
  std::optional<SavedRun> shown = loop_.view().last_run();
  show_saved(number);
  if (shown && shown->status.id != std::to_string(number))
    loop_.view().set_last_run(std::move(shown));
}

/// Shows the numbered run that was trained last, with its rounds.
void ServedRuns::show_last_run() {
  std::uint64_t last = 0;
  std::int64_t time = 0;
  for (const RunResult& run : runs_)
    if (const std::uint64_t number = folders_.number_of(run); number != 0 && run.time >= time) {
      last = number;
      time = run.time;
    }
  const auto reserved = reserve(last);
  last == 0 ? loop_.view().set_last_run(std::nullopt) : show_saved(last);
  if (service_.page() == nullptr) return;
  service_.page()->feed->begin_run(0, steady_now());
  if (const std::string state = folders_.state_file(last); last != 0 && !state.empty())
    if (const auto store = open_saved_run(state)) service_.page()->show_rounds(**store);
}

void ServedRuns::forget_deleted_runs() {
  service_.models().drop_missing_files();
  const auto is_gone = [this](const RunResult& run) {
    return run.state_file.empty()
               ? folders_.number_of(run) == 0 && run.state != RunStatus::Unreadable
               : !exists(run.state_file);
  };
  if (std::erase_if(runs_, is_gone) == 0) return;
  note_deletions();
  service_.set_runs(runs_);
  if (loop_.view().last_run() && is_gone(loop_.view().last_run()->result)) show_last_run();
}

void ServedRuns::read_unlocked_runs() {
  for (const std::uint64_t number : std::exchange(locked_, {})) {
    const RunResult* listed = find(number);
    const std::string state = folders_.state_file(number);
    if (listed == nullptr || listed->state != RunStatus::Unreadable || state.empty()) continue;
    if (auto saved = read_saved_run(state)) {
      list(std::move(saved->result));
      show_last_run();
    } else if (saved.error().kind == ErrorKind::Unavailable) {
      locked_.insert(number);
    }
  }
}

void ServedRuns::delete_old_runs() {
  const auto old =
      runs_to_delete(runs_, folders_, service_.config().keep_runs, service_.models().deployments());
  for (const std::uint64_t number : old) {
    log_info("deleting run {}, because of keep_runs", number);
    if (!service_.config().export_path.empty())
      delete_exported(export_path(service_.config(), {}), find(number)->run);
    if (auto gone = folders_.remove(number); !gone) log_warning("{}", gone.error().message);
  }
  if (!old.empty()) forget_deleted_runs();
}

}  // namespace signet
