// What `serve` remembers from one run to the next: the history of each job, the offers, and the
// boards' reports. An *offer* is a model that boards may fetch, and each board reports whether it
// uses it. In the *review* of a new run's offer, the boards that can compare its model decide for
// those that cannot.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "coordinator/deployment/history.hpp"
#include "core/wire/model_messages.hpp"

namespace signet {

/// The number of a run of `serve` from its name; 0 for other names.
std::uint64_t run_number(const std::string& name);

/// An offer, and where its model is.
struct SavedOffer {
  ModelOffer offer;
  std::string path = {};                     ///< of the file; relative to the coordinator's folder
  std::string job_text = {};                 ///< canonical_text()
  std::vector<std::string> boards = {};      ///< empty: all, also those that join later
  bool automatic = false;                    ///< made at the end of its run, not by `signet deploy`
  std::vector<std::string> odd_boards = {};  ///< those of the job when it was offered to all

  std::uint64_t number() const { return run_number(offer.run_name); }
  bool is_for(const std::string& board) const;
  /// `model` is the one that the board uses for the offer's job; null: none.
  bool is_held_back(const std::string& board, const BoardModel* model) const;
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

/// What the owner expects of a job. Unlike a JobHistory, it needs no finished run.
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
  std::map<std::string, JobHistory> jobs = {};
  std::uint64_t revocations = 0;  ///< no model from before the last one is trained further
  std::map<std::string, JobSchedule> schedules = {};  ///< of jobs that have an age, or are retired
  /// By job, the boards that have lost their model during a hold. They cannot tell any more whether
  /// their rows are repaired, so only an order of the owner ends this.
  std::map<std::string, std::vector<std::string>> lost_holds = {};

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

  /// Grows whenever a standing may have changed.
  std::uint64_t revision() const { return revision_; }

  /// Judges a run that has a useful model, and makes the offer to all boards unless the run is
  /// withheld. Does nothing if that has happened before a crash. The offer keeps its open review
  /// only if a board has a model to compare it with.
  void end_run(const RunAttendance& run, SavedOffer offer, std::int64_t now);
  /// Fails like apply(), without a change.
  Status deploy(const DeployRun& order, const RunAttendance& run, SavedOffer offer,
                std::int64_t now);
  /// For an event that needs no offer, and cannot be refused.
  void note(const std::string& job, const HistoryEvent& event);
  /// An offer outside of any history, for a coordinator with a single run. Gives the offer its id,
  /// and forgets those that no board needs any more.
  void add(SavedOffer offer, std::int64_t now);
  /// Returns false if the run has no offer.
  bool withdraw(const std::string& run_name);
  /// Removes the board from a job, or from all jobs, and stops guarding its own_classes(). Returns
  /// false if it is in none.
  bool forget(const ForgetBoard& order);

  /// The classes of a job, or with "" of all jobs, that only these boards are known to have.
  std::vector<std::string> own_classes(const std::vector<std::string>& boards,
                                       const std::string& job) const;
  /// See BoardWait::usual_samples. None if the reference has other `settings`.
  std::map<std::string, std::uint64_t> usual_samples(const std::string& job,
                                                     std::uint64_t settings) const;
  /// See DeploymentRecord::lost_holds.
  bool has_lost_hold(const std::string& job, const std::string& board) const;

  /// It is empty until a run of the job has finished.
  const JobHistory& history(const std::string& job) const;
  /// What the board has last reported of the job; null: nothing.
  const BoardModel* model_of(const std::string& job, const std::string& board) const;

  JobSchedule schedule(const std::string& job) const;
  void set_schedule(const std::string& job, const JobSchedule& schedule);
  /// True if the job has finished a run, or a board has reported a model of it.
  bool has_heard_of(const std::string& job) const;

  /// The boards of a job that have considered a later offer than any in this record, which must
  /// therefore be an older copy.
  std::vector<std::string> boards_ahead(const std::string& job) const;

  /// False if the offer is for other boards, held back for odd data, or older than one that this
  /// board has considered. The later one may have been deleted, or be missing from a restored
  /// backup.
  bool applies(const SavedOffer& offer, const std::string& board) const;
  /// Null if there is none.
  const SavedOffer* find(std::uint64_t id) const;
  /// The newest offer of each job for this board, the oldest first. If more boards use an earlier
  /// model of the job, that is offered too, so that a late board does not get only a model that
  /// others declined.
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
  void offer_to_all(SavedOffer offer, std::int64_t now);
  void follow_reviews(const std::string& job);
  void drop_superseded();
  void note_lost_holds(const std::string& board, const std::vector<BoardModel>& models);
  void end_lost_holds(const std::string& job, const std::vector<std::string>& boards);
  void drop_board(const std::string& board);

  DeploymentRecord record_;
  std::uint64_t revision_ = 0;
  std::map<std::uint64_t, std::size_t> users_;  // boards that use the model of a run
};

}  // namespace signet
