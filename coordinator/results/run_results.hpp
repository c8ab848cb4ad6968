// A run is evaluated every few rounds, and keeps two models: its *last* one and the *best* one so
// far. At its end, it chooses which of them boards get, and judges whether that model is useful.
// This *outcome* is saved with the run, and whoever needs it later reads it there.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "coordinator/control/saved_quality.hpp"
#include "coordinator/control/states.hpp"
#include "coordinator/deployment/history.hpp"
#include "coordinator/model/evaluator.hpp"
#include "coordinator/results/export_queue.hpp"
#include "coordinator/results/exported_model.hpp"
#include "coordinator/results/quality_watch.hpp"
#include "coordinator/results/round_choice.hpp"
#include "coordinator/round/round_machine.hpp"
#include "coordinator/store/store.hpp"

namespace signet {

// Actions for the caller of RunResults, to be performed in this order. TestModel and WriteModel may
// run in the background, one after the other.

/// Evaluate `model` on the test data, then call RunResults::tested().
struct TestModel {
  enum class Reason { Start, Due, End };
  Reason reason = Reason::Due;
  ExportedModel model;
};
/// Write `model`, then call RunResults::written().
struct WriteModel {
  ExportedModel model;
};
/// Save it. If the round machine `waits` for it, give it the event Evaluated afterwards.
struct SaveEvaluation {
  Evaluated evaluation;
  bool waits = false;
};
/// Call RoundMachine::keep_evaluation(): the model of `round` is the best so far, or else the run
/// is done and offers it.
struct KeepEvaluation {
  RoundId round;
  bool is_offered = false;
};
/// SavedQuality and StoredEnding are to be saved, and a Note is to be logged.
using ResultAction = std::variant<TestModel, WriteModel, SaveEvaluation, SavedQuality, StoredEnding,
                                  Note, KeepEvaluation>;

/// Owns the results of a run: has models evaluated, chooses those to write, says how good they are,
/// and decides how the run has ended. A state machine without I/O, clock or threads, which follows
/// the actions of the round machine. Coordinator and simulation both use it. Guarantees:
///
/// - An evaluation is saved after its model was written, if that is the best one so far. Only a
///   failed write or the limit of disk writes delays the model.
/// - A run is saved as done only after its final model was written.
class RunResults {
 public:
  struct Setup {
    bool has_test_data = false;
    std::string model_path;
    std::uint64_t bytes_per_day = 0;    ///< the limit of disk writes
    std::optional<KeptModel> best;      ///< in the files of this run
    KnownClasses earlier_classes = {};  ///< of the job's last good run
  };
  /// The contents of the state file; see recover_results().
  struct Saved {
    std::optional<StoredEnding> ending;
    SavedQuality quality;
    std::vector<Evaluated> evaluations;
  };
  /// `machine` must outlive this object.
  RunResults(const RoundMachine& machine, Setup setup, Saved saved, Instant now);

  /// Takes each action of the round machine, after it was performed.
  void follow(Instant now, const CoordinatorAction& action);
  void tested(const TestModel& request, TestResult result);
  /// `best`: the best model in the files of this run afterwards.
  void written(Instant now, const Status& status, std::optional<KeptModel> best);
  /// Nothing can be saved any more. Only the best model is still written, if it waits.
  void abandon();

  /// The next action, if one is due. Call it until there is none after each of the functions above,
  /// and from time to time.
  std::optional<ResultAction> next(Instant now);
  /// True after the last action of a run that has finished or was abandoned.
  bool over() const { return stage_ == Stage::Over && actions_.empty(); }

  /// The result of the last evaluation.
  const ModelScore& score() const { return watch_.score(); }
  /// The evaluation of the model that a done run offers, or else the last one, with the worst
  /// board, the adapted models and all warnings.
  Quality quality() const { return offers_best() ? best_quality_ : last_quality(); }
  /// The same, but without an evaluation that is neither of the offered model nor of the current
  /// one.
  Quality current_quality() const;
  /// Empty unless the current model has been evaluated.
  ModelScore current_score() const;
  const ClassResults& tested_classes() const { return chosen().by_class; }
  /// True if a model was evaluated since this process started.
  bool has_evaluated() const { return has_evaluated_; }
  /// "" until a model has been written.
  const std::string& model_path() const { return model_path_; }
  /// The best model, unless it is the final one or the one in model_path(), or the run prefers its
  /// last model; see choose_offer().
  std::optional<KeptModel> better_model() const;
  /// The file that boards get if the run is offered or deployed.
  std::string offered_model() const;
  /// None unless the run is over and done.
  ModelOutcome outcome() const;
  /// Why the last model was not written; none if it was.
  const std::optional<Error>& write_error() const { return write_error_; }
  /// Open until over().
  const StoredEnding& ending() const { return ending_; }
  /// True if the run had been done in the same round before this process started.
  bool repeats_end() const {
    return summary_ && done_before_ && done_before_->round == summary_->next_round;
  }

 private:
  enum class Stage { Training, Abandoned, Finished, FinalModelOffered, Over };
  /// One of the two models that a run can offer, as its evaluation has found it.
  struct Candidate {
    Coverage coverage;
    ClassResults by_class = {};  ///< on test data
  };
  enum class Choice { Last, Best };
  /// How an earlier process has ended the run.
  struct DoneBefore {
    RoundId round;
    std::optional<Choice> choice;
  };
  /// A model that is being written.
  struct Writing {
    ExportedModel model;
    std::size_t evaluations = 0;  ///< the entries of unsaved_ that wait only for it
  };

  static std::optional<DoneBefore> done_before(const Saved& saved);

  void on_judgement(const BoardsJudged& judged);
  void on_snapshot(Instant now, const SaveSnapshot& snapshot);
  void on_finish(const RunSummary& summary);
  void cover(RoundId round, std::uint64_t boards, std::vector<ClassRecall> classes);
  void add_candidate(OfferedModel model, bool preferred);
  void add_evaluation(RoundId round, Quality result, bool comparable);

  void plan(Instant now);
  void plan_end();
  bool boards_have_changed() const;
  RoundEvidence gather_evidence() const;
  void choose_offer();
  void complete_best(const KeptModel& kept);
  Choice decide_round();
  void offer_best();
  bool offers_best() const { return choice_ == Choice::Best; }
  const Candidate& chosen() const { return offers_best() ? best_ : last_; }
  Quality last_quality() const {
    return with_boards(with_findings(watch_.quality(), last_.coverage));
  }
  void test_start();
  void test(TestModel::Reason reason, ExportedModel model);
  void write(ExportedModel model);
  void save_evaluations(std::size_t count);
  void save_quality();
  ExportedModel current_model() const;
  std::optional<ExportedModel> final_model();
  StoredEnding final_ending() const;
  Quality with_boards(Quality quality) const;
  /// Adds what the model finds, and the warnings about the data.
  Quality with_findings(Quality quality, const Coverage& model) const;
  std::vector<std::string> data_warnings() const;

  const RoundMachine& machine_;
  Setup setup_;
  QualityWatch watch_;
  ExportQueue exports_;
  std::deque<ResultAction> actions_;
  Stage stage_ = Stage::Training;
  std::optional<RunSummary> summary_;
  StoredEnding ending_;
  std::optional<DoneBefore> done_before_;

  Candidate last_, best_;
  Quality best_quality_;  // watch_ has that of the last model, whose warnings follow the training
  std::optional<Choice> choice_;  // none until the run is done, and if its last model is the best

  // The last evaluation:
  bool has_evaluated_ = false, comparable_;
  std::vector<double> error_counts_;
  std::uint64_t complete_round_;  // see SavedQuality
  bool start_tested_ = false;
  std::size_t tests_open_ = 0;
  std::deque<Evaluated> unsaved_;  // evaluations that may have to wait for their model

  std::optional<Writing> writing_;
  std::string model_path_;
  std::optional<Error> write_error_;
};

}  // namespace signet
