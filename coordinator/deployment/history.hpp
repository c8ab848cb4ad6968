// When a run is good. Each job has one *history*, in which each finished run has one *standing*.
// Its *reference* holds all that a new run is compared with, and moves only when a run becomes
// good, or the owner deploys one to all boards. apply() alone changes a history; plan.hpp says
// which model each board gets. docs/rules.md has the same rules for users.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "coordinator/deployment/standing.hpp"
#include "coordinator/round/board_findings.hpp"
#include "coordinator/round/evaluation/class_recall.hpp"
#include "core/base/result.hpp"

namespace signet {

/// The classes of a model; none unless it is a classifier.
struct KnownClasses {
  std::string label = {};  ///< data.label; with another one, the job has another task
  std::vector<ClassRecall> recalls = {};
  std::vector<std::string> unmeasured = {};  ///< boards that have missed the model's evaluation

  bool operator==(const KnownClasses&) const = default;
};

/// The training losses of a run.
struct TrainingLosses {
  std::string kind = {};             ///< model.loss
  std::optional<double> first = {};  ///< of a continued run, that of the model's first run
  std::optional<double> last = {};

  bool operator==(const TrainingLosses&) const = default;
};

/// A finished run, as far as the decision on its model needs it.
struct FinishedRun {
  std::uint64_t number = 0;
  std::int64_t time = 0;  ///< its end, in seconds since 1970
  KnownClasses classes = {};
  bool needs_all = false;                    ///< see RoundSpec::offer_needs_all
  std::optional<double> withhold_days = {};  ///< see RoundSpec
  std::uint64_t boards_min = 0;              ///< with fewer boards, the job cannot train
  bool loss_has_risen = false;               ///< in a run without evaluations
  std::uint64_t settings = 0;                ///< a digest of the job's [data]
  bool is_useful = true;           ///< it has a model that is offered unless it is withheld
  std::string alike_classes = {};  ///< see alike_classes()
  std::string normal_class = {};   ///< "" unless the job is one for faults
  TrainingLosses losses = {};
  bool compares_losses = false;        ///< no board has held out samples, and the job is not exempt
  std::optional<double> epsilon = {};  ///< of a private job

  bool is_of_faults() const { return !normal_class.empty(); }
  bool operator==(const FinishedRun&) const = default;
};

/// A run with its boards.
struct RunAttendance {
  std::string job;
  FinishedRun run = {};
  std::map<std::string, BoardFindings> boards = {};  ///< others were off
  std::set<std::string> joined = {};                 ///< those whose data it has accepted
  std::set<std::string> odd_boards = {};             ///< see JobHistory
};

/// What speaks against a useful model; see withholding.hpp.
struct Withholding {
  std::vector<std::string> absent = {};  ///< see JobHistory::lacking_boards()
  std::vector<LostClass> lost = {};
  std::vector<std::string> ahead = {};  ///< see Deployments::boards_ahead()
  bool loss_has_risen = false;
  bool loss_is_worse = false;           ///< it is far above that of the reference
  std::vector<std::string> worse = {};  ///< the boards that have raised it most
  std::string recorded = {};            ///< the reason of a run that the history has not judged

  bool holds() const {
    return !absent.empty() || !lost.empty() || !ahead.empty() || loss_has_risen || loss_is_worse;
  }
  /// The cause in a few words, such as "it was trained without 'c'".
  std::string text() const;
  bool operator==(const Withholding&) const = default;
};

/// A run's standing, with its whole reason.
struct JudgedRun {
  std::uint64_t number = 0;
  std::int64_t time = 0;  ///< its end, in seconds since 1970
  Standing standing = {};
  // Unless its model was offered:
  Withholding withheld = {};
  std::vector<std::string> lacking = {};  ///< JobHistory::lacking_boards() at its end
  // The boards that have compared its model in a review:
  std::vector<std::string> declined_by = {};
  std::uint64_t taken_by = 0;

  bool operator==(const JudgedRun&) const = default;
};

/// The part of one of the job's boards in the reference.
struct BoardPart {
  bool in_model = false;            ///< it has taken part in that run
  std::uint64_t usual_samples = 0;  ///< the size of its log; 0: any size is accepted
  std::uint64_t helped = 0;         ///< the last good run that it has taken part in
  bool loses_to_trivial = false;
  std::optional<double> train_loss = {};

  bool operator==(const BoardPart&) const = default;
};

/// All that a new run is compared with.
struct Reference {
  std::uint64_t run = 0;  ///< 0: no run is good yet
  std::int64_t time = 0;
  std::uint64_t settings = 0;
  KnownClasses classes = {};
  TrainingLosses losses = {};
  std::map<std::string, BoardPart> boards = {};
  /// The end of the first useful run since then that has lacked one of its boards; 0: none.
  std::int64_t withheld_since = 0;
  bool is_unread = false;  ///< after an upgrade, its figures must still come from its state file

  BoardPart part_of(const std::string& board) const;
  bool operator==(const Reference&) const = default;
};

/// One of the boards that a job's runs wait for.
struct JobBoard {
  BoardFindings last = {};        ///< of the last finished run
  std::int64_t absent_since = 0;  ///< the end of the first run in a row that it has missed; 0: none

  bool operator==(const JobBoard&) const = default;
};

struct JobHistory {
  std::vector<JudgedRun> runs = {};  ///< those that are not deleted, in the order of their ends
  FinishedRun last = {};             ///< the last one that has had boards
  /// Those that have joined an offered run; before the first good one, any finished run.
  std::map<std::string, JobBoard> boards = {};
  std::set<std::string> former = {};  ///< boards that were given up, and whose names may return
  /// Those that were outvoted for odd data in the last run that they joined. They would adapt and
  /// compare a model on those data, so they get one only if they have none, or by name.
  std::set<std::string> odd_boards = {};
  Reference reference = {};
  /// It changes places with `reference` whenever the `deployed` run becomes good or ceases to be,
  /// as the end of its review and late boards may make it.
  std::optional<Reference> spare_reference = {};
  std::uint64_t deployed = 0;    ///< the run that was last offered to all boards
  std::uint64_t last_offer = 0;  ///< no offer of this job had a larger id

  /// False while all its runs have ended without a board.
  bool has_trained() const { return last.number != 0 || reference.run != 0 || deployed != 0; }
  /// Null if the run has not finished, or was deleted.
  const JudgedRun* find(std::uint64_t number) const;
  Standing standing_of(std::uint64_t number) const;
  /// The `reference`, or that of a run in review, which counts as good until it is declined.
  const Reference& expected_reference() const;
  /// The last run that is_good(), also if it was deleted since; its number is 0 if there is none.
  JudgedRun good_run() const;
  /// The last run, if it needs the owner; otherwise null. A declined one does until the next order.
  const JudgedRun* bad_run() const;
  /// The boards that the reference has, and that the last run lacks.
  std::vector<std::string> lacking_boards() const;
  /// The classes that only these boards are known to have.
  std::vector<std::string> own_classes(const std::vector<std::string>& names) const;

  bool operator==(const JobHistory&) const = default;
};

/// The owner's order to offer the model of a run.
struct DeployRun {
  std::uint64_t number = 0;
  std::vector<std::string> boards = {};  ///< empty: all
  bool force = false;                    ///< the boards do not compare it
  bool new_normal = false;               ///< the same, and all their rows count as normal

  bool is_forced() const { return force || new_normal; }
};

/// The owner's order to remove a board from the boards of a job.
struct ForgetBoard {
  std::string name;
  std::string job = {};  ///< "": of all jobs
};

// The other events of a history.

struct RunEnded {
  RunAttendance attendance;
  Standing own = Standing::Good;  ///< by its own result; Good if its model is useful
  bool has_review = false;        ///< boards can compare its model with one that they use
  std::vector<std::string> ahead = {};
};
/// A run of which only the standing is known. An earlier entry of it is replaced.
struct RunNoted {
  std::string job;
  JudgedRun run;
};
struct RunDeployed {
  DeployRun order;
  RunAttendance attendance;
  bool has_review = false;
};
/// The figures of a run that an earlier release has not recorded, or not in this form.
struct RunRead {
  RunAttendance attendance;
  bool is_first_reference = false;  ///< nothing was recorded of its job
};
/// The digest of a run's [data], which differs between releases.
struct SettingsRead {
  std::uint64_t number = 0, settings = 0;
};
/// A board has compared the model of a run that has a review.
struct BoardDecided {
  std::uint64_t number = 0;
  std::string board;
  bool has_taken = false;
};
struct ReviewClosed {};
struct OfferMade {
  std::uint64_t id = 0;
};
/// Also for a run that is resumed.
struct RunDeleted {
  std::uint64_t number = 0;
};
struct NameChanged {
  std::string from, to;
};

using HistoryEvent =
    std::variant<RunEnded, RunNoted, RunDeployed, RunRead, SettingsRead, BoardDecided, ReviewClosed,
                 OfferMade, RunDeleted, NameChanged, ForgetBoard>;

/// Fails with Denied, and without a change, for an order that check_order() refuses. Cost:
/// O(runs) for a decision, and O(runs + boards) for other events.
Status apply(JobHistory& history, const HistoryEvent& event);
/// The part of apply() that refuses orders.
Status check_order(const JobHistory& history, const DeployRun& order);

}  // namespace signet
