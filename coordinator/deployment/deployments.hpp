// What `serve` remembers from one run to the next. An *offer* is a model that boards may fetch, and
// each board reports whether it uses it. A job's *boards* are those that its runs wait for. A run
// is *good* once its model was offered to all boards, automatically or by `signet deploy`. The
// record knows which boards and classes that model has, so that withholding.hpp can tell what the
// next model would lose. In the *review* of a new run's offer, the boards that can compare its
// model decide for those that cannot.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "coordinator/round/board_findings.hpp"
#include "coordinator/round/evaluation/class_recall.hpp"
#include "core/wire/model_messages.hpp"

namespace signet {

/// An offer, and where its model is.
struct SavedOffer {
  ModelOffer offer;
  std::string path = {};                 ///< of the file; relative to the coordinator's folder
  std::string job_text = {};             ///< canonical_text()
  std::vector<std::string> boards = {};  ///< empty: all, also those that join later
  bool automatic = false;                ///< made at the end of its run, not by `signet deploy`
  /// Those that were outvoted for odd data in its run. They would adapt and compare the model on
  /// those data, so they get it only if they have no other.
  std::vector<std::string> odd_boards = {};
  /// During and after a review, the boards that have compared its model.
  std::vector<std::string> declined_by = {};
  std::uint64_t taken_by = 0;

  bool is_for(const std::string& board) const;
  bool operator==(const SavedOffer&) const = default;
};

/// These numbers are saved.
enum class ModelSupport : unsigned {
  Offers = 0,   ///< the agent takes offers, and reports its models
  NoFiles = 2,  ///< its configuration disables model files
};

/// The last news from a board.
struct BoardRecord {
  std::string software = {};
  std::int64_t heard = 0;  ///< seconds since 1970
  ModelSupport support = ModelSupport::Offers;
  std::vector<BoardModel> models = {};
  BoardBudget budget = {};
  std::map<std::string, std::uint64_t> declines = {};  ///< offers in a row, by job
  bool is_far = false;                                 ///< see core/base/far_timers.hpp

  bool operator==(const BoardRecord&) const = default;
};

/// One of a job's boards.
struct JobBoard {
  BoardFindings last = {};        ///< of the last finished run
  std::int64_t absent_since = 0;  ///< the end of the first run in a row that it has missed; 0: none
  bool loses_with_good_model = false;  ///< to the trivial answer, in the last good run
  std::uint64_t usual_samples = 0;     ///< the size of its log; 0: any size is accepted
  std::uint64_t helped = 0;            ///< the last good run that it has taken part in
  bool in_model = false;  ///< it has taken part in the run that was last offered to all

  bool operator==(const JobBoard&) const = default;
};

/// The classes of an offered model; none unless it is a classifier.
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
  bool compares_losses = false;  ///< no board has held out samples, and the job is not exempt

  bool is_of_faults() const { return !normal_class.empty(); }
  bool operator==(const FinishedRun&) const = default;
};

/// A job that has finished a run.
struct JobRecord {
  std::uint64_t good_run = 0;  ///< the number of the last one; 0: none yet
  std::int64_t good_time = 0;  ///< its end, in seconds since 1970
  /// Those that have joined a good run; before the first one, any finished run.
  std::map<std::string, JobBoard> boards = {};
  KnownClasses classes = {};     ///< of the last good run
  std::uint64_t last_offer = 0;  ///< no offer of this job had a larger id
  std::uint64_t settings = 0;    ///< of the last good run
  FinishedRun last = {};
  /// The end of the first useful run with lacking_boards() since the last offer to all; 0: none.
  std::int64_t withheld_since = 0;
  std::set<std::string> former = {};  ///< boards that were given up, and whose names may return
  TrainingLosses losses = {};         ///< of the last good run
  /// The end of the first run with has_worse_loss() since the last good one; 0: none.
  std::int64_t worse_since = 0;
  std::vector<std::string> declined_runs = {};  ///< by their reviews, unless they were forced since
  std::uint64_t earlier_run = 0;  ///< the last good run before good_run that was not declined
  std::int64_t earlier_time = 0;

  bool is_declined(const std::string& run_name) const;
  /// True if the boards have declined good_run, which then only counts as the last offered one.
  bool is_last_offer_declined() const { return is_declined(std::to_string(good_run)); }
  /// good_run, or the one before if that was declined; 0: none.
  std::uint64_t accepted_run() const { return is_last_offer_declined() ? earlier_run : good_run; }
  /// True if the last run's training loss is far above that of the last good one.
  bool has_worse_loss() const;

  /// The boards that the model last offered to all has, and that of the last run lacks.
  std::vector<std::string> lacking_boards() const;
  bool operator==(const JobRecord&) const = default;
};

struct RunAttendance {
  std::string job;
  FinishedRun run = {};
  std::map<std::string, BoardFindings> boards = {};  ///< others were off
  /// Those whose data it has accepted, and that were not off.
  std::set<std::string> joined = {};
  std::vector<std::string> held_back = {};  ///< for SavedOffer::odd_boards
};

/// What the owner expects of a job. Unlike a JobRecord, it needs no finished run.
struct JobSchedule {
  std::int64_t overdue_after_s = 0;  ///< 0: the job is never overdue
  std::int64_t started = 0;          ///< the start of its last run, in seconds since 1970
  bool is_retired = false;
  std::uint64_t last_offer = 0;  ///< DeploymentRecord::last_id at that start

  bool is_overdue(std::int64_t now) const {
    return overdue_after_s > 0 && started > 0 && now - started > overdue_after_s;
  }
  bool operator==(const JobSchedule&) const = default;
};

/// All that has to be saved.
struct DeploymentRecord {
  std::vector<SavedOffer> offers = {};  ///< the oldest first
  std::map<std::string, BoardRecord> boards = {};
  std::uint64_t last_id = 0;
  std::map<std::string, JobRecord> jobs = {};
  std::uint64_t revocations = 0;  ///< no model from before the last one is trained further
  std::map<std::string, JobSchedule> schedules = {};  ///< of jobs that have an age, or are retired

  bool operator==(const DeploymentRecord&) const = default;
};

/// Knows the boards of each job, which models they are offered, and which ones they use. No I/O or
/// clock: times are seconds since 1970.
class Deployments {
 public:
  /// Without keys, anybody can invent names. Beyond this number of boards, the one that has been
  /// silent for longest is forgotten.
  static constexpr std::size_t kKeylessBoardsMax = 1024;

  explicit Deployments(DeploymentRecord record = {});

  const DeploymentRecord& record() const { return record_; }

  /// Gives the offer its id, and forgets those that no board needs any more. Returns false, without
  /// a change, for an automatic offer of a file that is offered already. The offer keeps its open
  /// review only if its run is new, it is for all boards, and one of them has a model to compare it
  /// with.
  bool add(SavedOffer offer, std::int64_t now);
  /// Ends the open review of an offer, by the decisions that the boards have reported so far.
  void close_review(std::uint64_t id);
  /// Returns false if the run has no offer.
  bool withdraw(const std::string& run_name);

  /// The boards that have joined become boards of the job, if the run is `good` or none was yet.
  /// Former boards do so in any run. No run removes any.
  void add_run(const RunAttendance& run, bool good);
  /// For `signet deploy` to all boards, also of an earlier run: its boards are those of the model
  /// now, and the sizes of its shrunken logs are accepted.
  void deploy(const RunAttendance& run);
  /// Removes the board from a job, or with "" from all jobs, and stops guarding its own_classes().
  /// Returns false if it is in none.
  bool forget(const std::string& board, const std::string& job);
  /// The classes of a job, or with "" of all jobs, that only these boards are known to have.
  std::vector<std::string> own_classes(const std::vector<std::string>& boards,
                                       const std::string& job) const;
  /// Replaces JobRecord::settings, whose digest differs between releases.
  void set_settings(const std::string& job, std::uint64_t settings) {
    record_.jobs.at(job).settings = settings;
  }
  /// See BoardWait::usual_samples. None if the last good run had other `settings`.
  std::map<std::string, std::uint64_t> usual_samples(const std::string& job,
                                                     std::uint64_t settings) const;
  /// Null until a run of the job has finished.
  const JobRecord* job(const std::string& name) const;

  JobSchedule schedule(const std::string& job) const;
  void set_schedule(const std::string& job, const JobSchedule& schedule);
  /// The name of the run whose model was last offered to all boards; "" if there is none.
  std::string deployed_run(const std::string& job) const;
  /// The job's last offer to all boards, if its run was declined; otherwise null.
  const SavedOffer* declined_offer(const std::string& job) const;
  /// True if `signet deploy` has made the offer, of a run before its job's last good one.
  bool is_rollback(const SavedOffer& offer) const;
  /// The board's newest offer of the job, if that is a rollback and the board uses its model;
  /// otherwise null.
  const SavedOffer* rollback_of(const std::string& job, const std::string& board) const;
  /// True if the job has finished a run, or a board has reported a model of it.
  bool has_heard_of(const std::string& job) const;

  /// The boards of a job that have considered a later offer than any in this record, which must
  /// therefore be an older copy.
  std::vector<std::string> boards_ahead(const std::string& job) const;

  /// False if the offer is for other boards, held back for odd data, or older than one that this
  /// board has considered. The later one may have been deleted, or be missing from a restored
  /// backup.
  bool applies(const SavedOffer& offer, const std::string& board) const;
  /// The job's newest offer for this board, if it is held back for odd data; otherwise null.
  const SavedOffer* held_back(const std::string& job, const std::string& board) const;
  /// Null if there is none.
  const SavedOffer* find(std::uint64_t id) const;
  /// The newest offer of each job for this board, by the names of the jobs.
  std::map<std::string, const SavedOffer*> newest_for(const std::string& board) const;
  /// These offers, the oldest first. If more boards use an earlier model of a job than its newest
  /// one, that is offered too, so that a late board does not get only a model that others declined.
  std::vector<ModelOffer> offers_for(const std::string& board) const;
  /// True if the run's model is offered, or in use on a board.
  bool needs(RunId run) const;
  /// True if it is the last good run that one of its job's boards has taken part in.
  bool is_last_of_a_board(const std::string& job, std::uint64_t number) const;

  /// The boards that were heard at most two hours before the last one.
  std::vector<std::string> boards_heard_last() const;

  // These return true after a change other than of a time of contact or of a live error.
  bool hello(const std::string& board, const BoardRecord& news, bool has_key);
  bool report(const std::string& board, std::vector<BoardModel> models,
              const BoardBudget& budget = {});
  void heard(const std::string& board, std::int64_t now);
  void rename(const std::string& from, const std::string& to);
  void revoke(const std::string& board);

 private:
  std::size_t users(RunId run) const;
  void count(const BoardRecord& board, bool added);
  bool has_rival(const ModelOffer& offer) const;
  void count_decisions(const std::string& board, const std::vector<BoardModel>& models);
  void judge(SavedOffer& saved);
  void drop_superseded();
  void drop_board(const std::string& board);

  DeploymentRecord record_;
  std::map<std::uint64_t, std::size_t> users_;  // boards that use the model of a run
};

}  // namespace signet
