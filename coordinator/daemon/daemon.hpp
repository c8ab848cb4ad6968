#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "coordinator/console/progress.hpp"
#include "coordinator/control/quality_watch.hpp"
#include "coordinator/daemon/loop_parts.hpp"
#include "coordinator/model/evaluator.hpp"
#include "coordinator/page/page_feed.hpp"
#include "coordinator/results/export_queue.hpp"
#include "coordinator/results/model_file.hpp"
#include "coordinator/round/round_machine.hpp"
#include "coordinator/store/store.hpp"
#include "coordinator/store/write_budget.hpp"
#include "core/config/exit_code.hpp"
#include "core/job/job.hpp"
#include "core/platform/files/disk_use.hpp"
#include "core/platform/net/transport.hpp"
#include "core/platform/process/service.hpp"
#include "core/platform/process/signals.hpp"
#include "core/platform/threads/worker.hpp"

namespace signet {

/// The event loop of an open run: waits for a message or deadline, calls the round machine, and
/// performs its actions in order. Answers one question of an operator per turn. A worker evaluates
/// models.
class CoordinatorDaemon final : public RunView {
 public:
  struct Parts : LoopParts {
    RoundMachine& machine;
    Store& store;
    ProgressDisplay& progress;
    const ModelFile& model_file;
    WriteBudget& budget;
    DiskWrites& disk_writes;
    std::optional<Evaluator> evaluator;  ///< none without test data
    std::string id;                      ///< see StatusAnswer::id
  };
  CoordinatorDaemon(const Job& job, Parts parts);

  /// Runs until the end of the run, or a permanent error (exit code State, already logged). Then
  /// summary() has the result.
  ExitCode run();

  const std::optional<RunSummary>& summary() const { return summary_; }
  /// Why the run could not be saved; usually "".
  const std::string& problem() const { return problem_; }
  /// Rounds closed by this process, and the seconds from the opening of the first one to the end of
  /// the last.
  std::uint64_t rounds_since_start() const { return rounds_; }
  double seconds_since_start() const { return seconds(last_round_ - first_round_); }
  /// Mean time from the arrival of the last vote to the publication of the update, over
  /// rounds_since_start(); nullopt without rounds.
  std::optional<double> closing_seconds() const;
  /// Mean number of live agents, over rounds_since_start(); nullopt without rounds.
  std::optional<double> mean_agents() const;

  /// Result of a model on test data or held-out samples.
  struct Score {
    std::optional<double> accuracy;  ///< none: the job's loss has none
    double loss = 0;
    std::uint64_t boards = 0;  ///< number of boards that evaluated it; 0: evaluated on test data
  };
  /// Result of the final parameters; nullopt without a round, or without test data and evaluations
  /// by boards. Takes as long as an evaluation.
  std::optional<Score> judge_final();
  /// After judge_final(). Also saves the last evaluation for `signet status`.
  Quality final_quality();
  /// Writes the best model if it still waits, and then the final one. Fails like
  /// ModelFile::write().
  Status write_final_model(const std::optional<Score>& judged);
  /// The file with the best evaluated model of the run, if there is one.
  std::optional<ModelLabels> best_model() const { return parts_.model_file.best(); }
  const std::string& model_path() const { return parts_.model_file.path(); }
  /// True if the run had ended in the same round before this process started.
  bool repeats_end() const { return summary_ && ended_before_ == summary_->next_round; }
  /// Saves the results by board and class. Also call it after write_final_model().
  void save_results();

  StatusAnswer status(Instant now) const override;
  AgentsAnswer agents(std::string_view after, Instant now) const override;
  Result<RoundRows> rounds(RoundId first) override;
  bool has_taken_part(const std::string& name) const override;
  void fleet_changed(const CoordinatorEvent& event) override;

 private:
  /// An evaluation on the test data.
  struct TestResult {
    Quality quality;
    std::vector<ClassAnswer> classes = {};
    std::vector<std::vector<std::uint64_t>> confusion = {};
  };

  void step(const CoordinatorEvent& event);
  // These functions return false, after logging the error, if the coordinator must stop.
  bool perform(CoordinatorAction& action);
  bool saved(const Status& status);
  bool save_agents();
  void guard_memory();
  void show_page();
  void add_evaluation_to_page(RoundId round);
  RunFigures figures(Instant now) const;
  void tidy();
  void look_at_signals();
  void report_status();
  void evaluate(SharedSnapshot snapshot);
  void on_evaluation(const SharedSnapshot& snapshot, const Judgement& judged);
  void on_judgement(const BoardsJudged& judged);
  void on_snapshot(const SaveSnapshot& snapshot);
  void write_offered_model();
  Status write_model(const ExportedModel& model, const Normalisation& normalisation);
  void on_model_written(const Status& written, RoundId round);
  void write_waiting_model();
  std::optional<ExportedModel> final_model(const std::optional<Score>& judged);
  void record(const std::vector<Evaluated>& evaluations);
  void work_off(const std::function<void()>& work);
  Status restore_quality();
  void save_quality();
  /// Of the evaluator's last result. Only used by the worker's thread.
  TestResult test_result(const Normalisation& normalisation) const;
  void add_test(RoundId round, TestResult result);
  Status restore_results();
  void find_best_model();
  void evaluate_start();
  void spare_disk();
  void on_report(const RoundReport& report);

  Job job_;
  Parts parts_;
  QualityWatch quality_{job_};
  bool start_evaluated_ = false;
  std::optional<double> accuracy_, loss_;    // on the test data, or what boards hold out
  std::optional<RoundId> judged_by_boards_;  // round of the parameters that boards evaluated last
  bool judged_by_enough_ = false;
  ExportQueue exports_;
  // Evaluations are saved after their model, so that no crash leaves a best result without a file.
  std::vector<Evaluated> unrecorded_;
  std::optional<RoundId> ended_before_;
  std::string model_path_;  // "" if no model has been written
  bool writing_model_ = false;
  Instant next_disk_look_ = Instant::min();
  std::optional<std::uint64_t> written_;  // bytes written to the disk
  bool held_logged_ = false;              // whether the pause to limit disk writes was logged
  std::uint64_t live_sum_ = 0;            // live agents, summed over the rounds
  std::optional<RunSummary> summary_;
  std::optional<ExitCode> failed_;
  std::string problem_;
  std::uint64_t rounds_ = 0;
  MemoryGuard guard_;
  std::size_t agents_most_ = 0;  // freed memory is kept, so the allowance must not shrink
  std::vector<StoredAgent> unsaved_agents_;
  TestResult tested_;  // without its quality
  std::vector<ColumnDifference> differences_;
  std::optional<ModelLabels> better_model_;  // than the one in model_path_
  SavedResults results_;                     // as in the state file
  bool results_changed_ = false;
  Instant next_results_ = Instant::min();  // earliest time to save them again
  bool untidy_ = false;                    // the store has changed since its last tidy()
  Instant first_round_{}, last_round_{};
  Instant step_begun_{};
  std::vector<PeerId> gone_;  // peers that were found to be disconnected by the current actions
  Duration closing_{};        // summed over the rounds
  ServiceManager service_;
  bool stop_requested_ = false;
  Worker worker_;  // last, because its thread uses the evaluator
};

}  // namespace signet
