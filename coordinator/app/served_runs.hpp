#pragma once

#include <cstdint>
#include <memory>
#include <set>
#include <vector>

#include "coordinator/app/event_loop.hpp"
#include "coordinator/runs/run_folders.hpp"

namespace signet {

/// The list of runs that `serve` shows to operators, kept in step with the runs' folders.
class ServedRuns {
 public:
  ServedRuns(Service& service, EventLoop& loop, const RunFolders& folders,
             std::vector<RunResult> runs);
  ~ServedRuns() { service_.models().watch_standings({}); }
  ServedRuns(const ServedRuns&) = delete;
  ServedRuns& operator=(const ServedRuns&) = delete;

  /// Null if the run is not listed.
  const RunResult* find(std::uint64_t number) const;
  const std::vector<RunResult>& all() const { return runs_; }
  void list(RunResult run);
  /// Lists a run as it is saved, and shows it as the last one.
  void show_saved(std::uint64_t number, bool has_problem = false);
  /// Reads a finished run again.
  void refresh(std::uint64_t number);
  void show_last_run();
  void forget_deleted_runs();
  /// Lists the runs that were unreadable only because another program had locked them.
  void read_unlocked_runs();
  /// Applies keep_runs.
  void delete_old_runs();
  /// Keeps the page from reading the run's state file, and thus from locking it.
  std::unique_ptr<RunArchive::Reservation> reserve(std::uint64_t number) const;

 private:
  /// Returns true if one has changed.
  bool copy_standings();
  void note_deletions();

  Service& service_;
  EventLoop& loop_;
  const RunFolders& folders_;
  std::vector<RunResult> runs_;
  std::set<std::uint64_t> locked_;  // the unreadable runs that may be intact
};

}  // namespace signet
