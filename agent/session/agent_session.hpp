// A *session* is an agent's part in one run. It joins, loads its data, and votes once in each
// round at its *replica* of the parameters, which ReplicaSync keeps in step with the coordinator.
// The daemon gives it events, and performs the actions that it returns.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "agent/session/declined_job.hpp"
#include "agent/session/events.hpp"
#include "agent/session/file_download.hpp"
#include "agent/session/holdout_evaluation.hpp"
#include "agent/session/joining.hpp"
#include "agent/session/link_pace.hpp"
#include "agent/session/replica_sync.hpp"
#include "agent/session/session_end.hpp"
#include "agent/session/tensor_exchange.hpp"
#include "core/base/time.hpp"

namespace signet {

/// The agent's side of the protocol: joining, loading data, voting and leaving.
///
/// A state machine without I/O, clock or threads. The same events give the same actions; random
/// waits come from a seeded stream. The replica changes only inside step(), and never between Train
/// and Trained, so that a trainer thread may read it.
class AgentSession {
 public:
  using Identity = Joining::Identity;

  AgentSession(Identity identity, Instant now);
  AgentSession(const AgentSession&) = delete;  // its parts refer to it
  AgentSession& operator=(const AgentSession&) = delete;

  void step(Instant now, const AgentEvent& event, AgentActions& actions);
  /// Time of the next event TimePassed.
  Instant deadline() const;

  /// The run that the agent takes part in; 0 before it has begun.
  RunId run() const { return sync_.run(); }
  /// None before the welcome.
  const std::optional<Job>& job() const { return job_; }
  /// Set after the first welcome to a run.
  const std::optional<Replica>& replica() const { return sync_.replica(); }
  SyncState sync_state() const { return sync_.state(); }
  /// Such a replica must not be used; a snapshot will replace it.
  bool replica_is_wrong() const { return sync_.is_wrong(); }
  const TensorExchange& exchange() const { return exchange_; }
  /// The newest model that may be stored; its replica is null if there is none.
  TensorExchange::Model model() const {
    return exchange_.model(replica() && !replica_is_wrong() ? &*replica() : nullptr);
  }
  /// The parameters of an earlier round that the coordinator may offer; null if there are none.
  const std::shared_ptr<const std::vector<float>>& best_parameters() const {
    return holdout_.best();
  }
  /// Successive rounds without a finite gradient.
  std::uint64_t rounds_not_finite() const { return not_finite_; }
  std::uint64_t votes() const { return votes_; }
  std::uint64_t resyncs() const { return sync_.resyncs(); }
  bool ended() const { return end_.ended(); }
  /// Why the board has declined the last job; none if it has taken part in a run since.
  const std::optional<Exit>& declined() const { return declined_.why(); }
  /// See Joining::is_idle().
  bool is_idle() const { return joining_.is_idle(); }
  /// The reason if the coordinator has denied the board's key since the last connection.
  std::optional<Exit> denial() const;
  bool is_in_run() const { return joining_.joined(); }
  /// True if the coordinator has answered the last hello, and has no run.
  bool waits_for_run() const { return joining_.waits_for_run() && joining_.is_idle(); }
  /// False while local steps are to stop, because the board pauses or the run is over.
  bool wants_steps() const {
    return allowance_.pace != Pace::Paused && !end_.run_is_over() && !ended();
  }
  /// Sets the number of bytes so far, which the coordinator gets at the end of the run.
  void set_traffic(std::uint64_t sent, std::uint64_t received) { end_.set_traffic(sent, received); }
  /// Sets the values for heartbeats; the caller updates them.
  void set_board(const BoardHealth& board) { board_ = board; }
  /// See Hello::has_offers.
  void set_has_offers(bool has_offers) { joining_.set_has_offers(has_offers); }
  /// State in one line for people: "round 412, loss 0.31, waiting for the update".
  std::string status_line() const;

 private:
  enum class Loading { Nothing, UnderWay, Done };

  void on(Instant now, const Arrived& event);
  void on(Instant now, const DataLoaded& event);
  void on(Instant now, const SizesMeasured& event);
  void on(Instant now, const BackboneMissing& event);
  void on(Instant now, const DataChanged& event);
  void on(Instant now, const DataFailed& event);
  void on(Instant now, const TrainerFailed& event);
  void on(Instant now, const Trained& event);
  void on(Instant now, const Measured& event);
  void on(Instant now, const TensorsCollected& event);
  void on(Instant now, const TimePassed& event);
  void on(Instant now, const AllowanceChanged& event);
  void on(Instant now, const Connected& event);
  void on(Instant now, const Disconnected& event);
  void on(Instant now, const KeyDenied& event);
  void on(Instant now, const StrangerListens& event);
  void on(Instant now, const StopRequested& event);

  void on_message(Instant now, const Welcome& welcome);
  void on_message(Instant now, const Refuse& refuse);
  void on_message(Instant now, const SnapshotChunk& chunk);
  void on_message(Instant now, const FileChunk& chunk);
  void on_message(Instant now, const Heartbeat& heartbeat);
  void on_message(Instant now, const Tensors& merged);
  void on_message(Instant now, const Update& update);
  void on_message(Instant now, const Goodbye& goodbye);
  template <typename T>  // messages that only an agent sends
  void on_message(Instant now, const T& message);

  void send_heartbeat(Instant now);
  void allow_quiet(Instant now, Duration allowed);
  Instant silent_at() const;
  void leave_phase();
  void hello_again(Instant now);
  void rejoin_after_silence(Instant now);
  void rejoin(Instant now, const std::string& why);
  void send_hello(Instant now);
  void give_up(Instant now, Ending ending, const Error& error);
  void refuse_job(Instant now, const std::string& why);
  void decline(Instant now, Exit why, Reason public_reason);
  void stay_out(Instant now);
  void wait_for_run(Instant now, Duration silence_allowed);
  void forget_replica();
  void load_data();
  Status check_classes(const std::vector<std::string>& of_run);
  void begin(Instant now, const Welcome& welcome);
  void advance(Instant now);
  void apply_pending(Instant now);
  void follow_update(Instant now, PendingUpdates::Pending update);
  void pass_on_normalisation();
  void train_or_vote(Instant now);
  void fill_vote(const Contribution& c, Vote& vote);
  void note_skipped_steps(const Contribution& c);
  void note_private_vote(Instant now, const Contribution& c, bool retries);
  void send_vote(Instant now);
  void offer_late_vote(Instant now);
  bool rests(Instant now) const;
  Reason why_at_rest() const;
  void rest_after_gradient(Instant now);
  void reconsider(Instant now);
  void abstain_for_now(Instant now, RoundId round);
  bool evaluates() const;
  bool pauses_evaluation() const;
  void measure_on();
  void go_on_with_tensors(Instant now);
  bool measures_final(Instant now);
  bool measures_end() const {
    return end_.run_is_over() && (holdout_.is_open() || exchange_.is_open());
  }
  void end_if_final(Instant now);
  void end_when_final(Instant now);

  SessionOutbox out_;
  Joining joining_;
  HoldoutEvaluation holdout_{out_};
  SessionEnd end_{out_};
  LinkPace pace_;
  ReplicaSync sync_{out_, pace_};
  Instant last_heard_, next_heartbeat_ = kNever;
  unsigned slow_silences_ = 0;       // since a download has begun; see silent_at()
  bool may_be_quiet_ = false;        // the run stands still, and the board is far
  Duration quiet_{};                 // that its last heartbeat has announced
  bool has_repeated_hello_ = false;  // while it may be quiet

  // Job and data:
  Loading loading_ = Loading::Nothing;
  RunId offered_;                     // by the last welcome; 0 for a job with open sizes
  std::uint64_t offered_digest_ = 0;  // of that welcome
  std::optional<RunId> loaded_for_;   // none if the data have to be loaded again
  bool serving_ = false;              // Welcome::serving
  DeclinedJob declined_;
  std::string job_text_;
  std::optional<Job> job_;
  FileDownload download_{out_};     // of the backbone; part of Loading::UnderWay
  std::optional<DataSizes> sizes_;  // in place of the summary, if the job has open sizes
  DataSummary summary_;
  // If normalises_on_boards(): summary_ when the data were loaded, so new rows change no scale.
  std::optional<DataSummary> own_figures_;
  std::vector<float> initial_;

  // Run:
  Normalisation normalisation_;
  bool normalised_ = false;  // the learner has normalisation_
  bool given_start_ = false;
  LoadData::LastModel last_model_;  // from forget_replica() to load_data()
  bool begun_ = false;              // a welcome has confirmed that the run has begun
  VoteTerms terms_;                 // the last ones that the coordinator has said
  AgentId agent_;
  std::shared_ptr<const CountedVote> counted_;  // from an update to the next Train
  bool training_ = false;
  /// The answer to a round: a vote, or an abstention.
  struct OwnVote {
    std::optional<RoundId> round;
    std::shared_ptr<const std::vector<Bytes>> frames;
    Instant sent{};         // Instant{}: has to be sent (again)
    bool is_pause = false;  // a vote may still follow in this round
  };
  OwnVote vote_;
  std::optional<RoundId> trained_until_;  // the round after its last gradient in this run
  /// A vote that the coordinator has not confirmed.
  struct UnconfirmedVote {
    std::size_t bytes = 0;  // 0: none
    unsigned silences = 0;  // successive connections that fell silent after such a vote
  };
  UnconfirmedVote unconfirmed_;
  std::optional<double> last_loss_;  // of the last batch with a finite loss
  std::uint64_t not_finite_ = 0;     // successive rounds without one
  std::uint64_t short_rounds_ = 0;   // in which local steps were skipped
  std::optional<double> epsilon_;    // spent in a private run
  std::string private_problem_;      // why the last private vote was left out or incomplete

  // Other work of the board:
  Allowance allowance_;
  std::optional<TrainerProblem> trainer_problem_;  // if that is why the board pauses
  BoardHealth board_;
  Instant training_since_{};
  Duration round_deadline_{};  // from the last update
  Instant next_late_vote_ = Instant::min();
  Instant rest_until_ = kNever;  // at Pace::Slow, after a gradient; kNever: no rest

  TensorExchange exchange_;

  std::uint64_t votes_ = 0;
};

}  // namespace signet
