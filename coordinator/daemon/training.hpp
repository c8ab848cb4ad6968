// The state machines of a run do no I/O. The classes of this module connect them to the agents'
// socket, the state file, the model files and the operators.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "coordinator/console/progress.hpp"
#include "coordinator/daemon/operators.hpp"
#include "coordinator/daemon/traffic_count.hpp"
#include "coordinator/model/evaluator.hpp"
#include "coordinator/page/page_feed.hpp"
#include "coordinator/results/model_file.hpp"
#include "coordinator/results/run_results.hpp"
#include "coordinator/round/round_machine.hpp"
#include "coordinator/store/store.hpp"
#include "coordinator/store/write_budget.hpp"
#include "core/config/exit_code.hpp"
#include "core/job/job.hpp"
#include "core/platform/files/disk_use.hpp"
#include "core/platform/net/transport.hpp"
#include "core/platform/threads/worker.hpp"

namespace signet {

/// An open run in the event loop: calls the round machine and RunResults, and performs their
/// actions in order. A worker evaluates and writes models.
class Training final : public RunView {
 public:
  struct Parts {
    CoordinatorTransport& transport;
    Connections& connections;
    const Enrolment* fleet;  ///< null without keys
    Waker& waker;
    PageFeed* page;   ///< null without a page
    Instant started;  ///< of the process
    bool serving;
    RoundMachine& machine;
    Store& store;
    ProgressDisplay progress;
    ModelFile model_file;
    WriteBudget& budget;
    DiskWrites& disk_writes;
    std::optional<Evaluator> evaluator;  ///< none without test data
    std::string id;                      ///< see StatusAnswer::id
    KnownClasses earlier_classes;        ///< see RunResults::Setup
  };
  Training(const Job& job, Parts parts, RunResults::Saved saved);

  // The loop calls begin() once, and the others in this order in each turn:
  /// `sizing` is the run's traffic that the transport no longer counts.
  void begin(const Traffic& sizing);
  /// The time of the next turn; Instant::min() while a round is being published and completed,
  /// which has priority over all other work.
  Instant due() const { return is_active() ? parts_.machine.deadline() : kNever; }
  void tidy();
  /// Ignores events after the end.
  void step(const CoordinatorEvent& event);
  void turn();
  void show_page();

  /// True after the end of the run or a permanent error, once the results are saved.
  bool is_over() const { return !is_active() && results_.over(); }
  /// Needs is_over(). An error is already logged.
  ExitCode exit_code() const;
  /// See signet::memory_allowance(). It never shrinks.
  std::uint64_t memory_allowance(std::size_t enrolled);
  std::string status_line() const { return parts_.machine.status_line(); }
  /// Call it before logging.
  void clear_progress() { parts_.progress.clear(); }

  const std::optional<RunSummary>& summary() const { return summary_; }
  const RunResults& results() const { return results_; }
  /// Why the run or its model could not be saved; usually "".
  std::string problem() const;
  /// Rounds closed by this process, and the seconds from the opening of the first one to the end of
  /// the last.
  std::uint64_t rounds_since_start() const { return rounds_; }
  double seconds_since_start() const { return seconds(last_round_ - first_round_); }
  /// Mean time from the arrival of the last vote to the publication of the update, over
  /// rounds_since_start(); nullopt without rounds.
  std::optional<double> closing_seconds() const;
  /// Mean number of live agents, over rounds_since_start(); nullopt without rounds.
  std::optional<double> mean_agents() const;
  TrafficCount traffic_count() const { return {saved_traffic_, sizing_traffic_, mean_agents()}; }

  StatusAnswer status(Instant now) const override;
  AgentsAnswer agents(std::string_view after, Instant now) const override;
  Result<RoundRows> rounds(RoundId first) override;
  bool has_taken_part(const std::string& name) const override;

 private:
  bool is_active() const { return !summary_ && !failed_; }
  // These functions return false, after logging the error, if the coordinator must stop.
  bool perform(CoordinatorAction& action);
  bool saved(const Status& status);
  bool save_agents();
  RunFigures figures(Instant now) const;
  void advance_results();
  void perform_result(const ResultAction& action);
  void test_model(const TestModel& request);
  void write_model(const ExportedModel& model);
  Status restore_board_results();
  void forget_board_scores();
  void save_board_results();
  void spare_disk();
  void on_report(const RoundReport& report);

  Job job_;
  Parts parts_;
  RunResults results_;
  Instant next_disk_look_ = Instant::min();
  std::optional<std::uint64_t> written_;  // bytes written to the disk
  bool held_logged_ = false;              // whether the pause to limit disk writes was logged
  std::uint64_t live_sum_ = 0;            // live agents, summed over the rounds
  std::optional<RunSummary> summary_;
  bool failed_ = false;  // the run cannot be saved
  std::string problem_;
  std::uint64_t rounds_ = 0;
  std::size_t agents_most_ = 0;  // freed memory is kept, so the allowance must not shrink
  std::vector<StoredAgent> unsaved_agents_;
  std::vector<ColumnDifference> differences_;
  SavedResults saved_results_;  // as in the state file
  BoardTraffic saved_traffic_;  // as the state file had it at the beginning
  Traffic sizing_traffic_;
  std::vector<BoardResult> boards_at_opening_;
  bool results_changed_ = false, carries_ = false;
  Instant next_results_ = Instant::min();  // earliest time to save them again
  bool untidy_ = false;                    // the store has changed since its last tidy()
  Instant first_round_{}, last_round_{};
  Instant step_begun_{};
  std::vector<PeerId> gone_;  // peers that were found to be disconnected by the current actions
  Duration closing_{};        // summed over the rounds
  Worker worker_;             // last, because its thread uses the evaluator
};

}  // namespace signet
