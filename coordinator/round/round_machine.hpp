// A run gathers its agents, trains in *rounds*, and confirms its end. A round is *open* while it
// takes votes. It closes once all live agents have answered, or at its deadline with a *quorum* of
// votes, unless it is held for a board (round_closing.hpp). Its *update* is saved, and only then
// sent to all.
#pragma once

#include <bit>
#include <cstdint>
#include <deque>
#include <limits>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "coordinator/roster/roster.hpp"
#include "coordinator/round/admission/admission.hpp"
#include "coordinator/round/admission/data_comparison.hpp"
#include "coordinator/round/admission/start_terms.hpp"
#include "coordinator/round/board_hold.hpp"
#include "coordinator/round/catch_up_server.hpp"
#include "coordinator/round/evaluation/evaluations.hpp"
#include "coordinator/round/events.hpp"
#include "coordinator/round/round_closing.hpp"
#include "coordinator/round/round_status.hpp"
#include "coordinator/round/run_end.hpp"
#include "coordinator/round/tensor_merger.hpp"
#include "core/base/time.hpp"
#include "core/job/job.hpp"
#include "core/job/privacy_plan.hpp"
#include "core/optim/rate_controller.hpp"
#include "core/optim/replica.hpp"
#include "core/rules/vote_rule.hpp"
#include "core/vote/first_votes.hpp"

namespace signet {

/// The state of a new or saved run.
struct RunState {
  RunId run;
  std::vector<float> parameters;  ///< x_k, with k = next_round
  RoundId next_round;
  std::optional<Normalisation> normalisation;  ///< none before the first round
  Bytes controller;                            ///< SaveRound::controller; empty for a new run
  std::vector<SharedUpdate> recent;            ///< the last updates in order, for catching up
  std::vector<SaveAgent> agents;               ///< agents that have joined before
  std::vector<std::string> expected;           ///< agents that were live when the last round closed
  double elapsed_s = 0;
  BestEvaluation best;
  Bytes holdout;  ///< SaveHoldout::state; empty where none was saved
  /// There are no test data: how the model does on the boards' held-out samples decides.
  bool boards_decide = false;
  SharedTensors tensors = {};  ///< of an external model; null if none were given or saved
  StartTerms start = {};       ///< of a given model, until the run has begun
  Bytes early_end = {};        ///< see SaveHoldout
  bool continues = false;      ///< the given model is the job's last good one
  Bytes vote_counts = {};      ///< see SaveVoteCounts
  Bytes marks = {};            ///< see SaveMarks
  /// Why the run can have no further round, so that it stops at once; usually empty.
  std::string obstacle = {};
};

/// The coordinator's side of the protocol for one run: it gathers agents, collects their votes,
/// closes rounds and publishes updates (Algorithm 1, line 4).
///
/// A state machine without I/O, clock or threads: it gets events and the time, and returns actions.
/// The same events give the same actions on all machines.
///
/// Memory: d floats, d / 8 bytes per agent, the counters of the tally, a log of 33 updates (4.1 d
/// bytes), and 4 d bytes for each snapshot that is being sent or evaluated.
class RoundMachine {
 public:
  /// `job_text` is sent to agents. Fails with Corrupt if
  /// the saved state of the rate controller is invalid.
  static Result<std::unique_ptr<RoundMachine>> create(Job job, std::string job_text, RunState state,
                                                      Instant now);

  RoundMachine(const RoundMachine&) = delete;  // its parts refer to it
  RoundMachine& operator=(const RoundMachine&) = delete;

  /// Makes a run that has not begun wait for these boards; see AwaitedBoards. When serving,
  /// agents may decline the job. Call it before the first step().
  void await_boards(BoardWait wait, Instant now);
  const AwaitedBoards& awaited_boards() const { return admission_.awaited(); }
  const BoardHold& hold() const { return hold_; }

  /// Processes an event. Appends actions, which the caller must perform in this order.
  void step(Instant now, const CoordinatorEvent& event, CoordinatorActions& actions);
  /// Time of the next event TimePassed.
  Instant deadline() const;

  const Job& job() const { return job_; }
  const Roster& roster() const { return roster_; }
  const Replica& replica() const { return replica_; }
  const TensorMerger& merger() const { return merger_; }
  bool begun() const { return normalisation_.has_value(); }
  /// Needs begun().
  const Normalisation& normalisation() const { return *normalisation_; }
  /// See RunState::continues.
  bool continues() const { return continues_; }
  /// True if the model after `done` rounds is the starting model of such a run. Its first round
  /// takes no step, because boards only evaluate the result of a round.
  bool is_start(RoundId done) const { return evaluations_.is_of_start(done.value); }
  /// Why such a run has stopped before its first round: its model does not fit the data. Else "".
  const std::string& misfit_of_start() const { return misfit_of_start_; }
  /// Since this process started.
  std::uint64_t rounds_closed() const { return rounds_closed_; }
  /// The closed rounds that MemberStatistics::voted_rounds() refers to.
  std::uint64_t counted_rounds() const { return replica_.next_round().value - counted_from_.value; }
  bool finished() const { return phase_ == Phase::Done; }
  /// True after the last round, also while the agents have yet to confirm the end.
  bool rounds_over() const { return phase_ == Phase::Finishing || finished(); }
  /// State in one line for people: "round 412 of 705, loss 0.31, waiting for 2 of 4 agents".
  std::string status_line() const;
  const BestEvaluation& best_evaluation() const { return evaluations_.best(); }
  /// State for programs.
  RoundStatus status(Instant now) const;
  /// Evidence for agents with wrong or random votes, from the votes since this process started.
  const FirstVotes& first_votes() const { return first_votes_; }
  /// Last evaluation by boards since this process started.
  const std::optional<HoldoutResult>& held_out() const { return evaluations_.held_out(); }
  /// recalls_of() the boards in the last evaluation, also those without held-out samples.
  const std::vector<ClassRecall>& recalls() const { return evaluations_.recalls(); }
  const std::vector<std::string>& unmeasured() const { return evaluations_.unmeasured(); }
  /// The board with the worst result in held_out(), which must have a value.
  const WorstBoard& worst_board() const { return evaluations_.worst_board(); }
  /// Has no boards before the end of the run, and without training.adapt.
  const AdaptedResults& adapted() const { return evaluations_.adapted(); }
  /// The round of the model in held_out(); 0 without one.
  RoundId held_out_round() const { return evaluations_.held_out_round(); }
  /// See KeepEvaluation. It causes no action.
  void keep_evaluation(RoundId round, bool is_offered) {
    if (is_offered) return evaluations_.show_kept();
    evaluations_.keep(round);
  }
  /// adapted() of the kept model.
  AdaptedResults kept_adapted() const { return evaluations_.kept_adapted(); }
  /// The name of a class, or its number if it has none.
  std::string class_name(std::size_t label) const;

 private:
  using Phase = RunPhase;

  RoundMachine(Job job, std::string job_text, RunState state, Instant now);

  RunContext context() { return {run_, job_, replica_, phase_, roster_, out_}; }

  void on(Instant now, const PeerMessage& event);
  void on(Instant now, const PeerGarbage& event);
  void on(Instant now, const PeerGone& event);
  void on(Instant now, const AgentRevoked& event);
  void on(Instant now, const AgentRenamed& event);
  void on(Instant now, const TimePassed& event);
  void on(Instant now, const RoundsHeld& event);
  void on(Instant now, const Evaluated& event);
  void on(Instant now, const StopRequested& event);
  void on(Instant now, const BoardReleased& event);
  void on(Instant now, const WaitOver& event);
  void on(Instant now, const Slept& event);
  void on(Instant now, const RunAbandoned& event);

  /// Holds the open round for the far boards that were cut off by the coordinator's absence.
  /// `was_away`: that is certain, so it also concerns those that seem live or are expected already.
  void expect_far_boards(Instant now, bool was_away);

  void join(Instant now, const PeerId& peer, const Hello& hello, const std::string& key_name);
  void on_message(Instant now, const PeerId& peer, const Vote& vote);
  void on_message(Instant now, const PeerId& peer, const Holdout& holdout);
  void on_message(Instant now, const PeerId& peer, const Tensors& report);
  void on_message(Instant now, const PeerId& peer, const CatchUpRequest& request);
  void on_message(Instant now, const PeerId& peer, const FileRequest& request);
  void on_message(Instant now, const PeerId& peer, const Heartbeat& heartbeat);
  void on_message(Instant now, const PeerId& peer, const Goodbye& goodbye);
  template <typename T>
  void on_message(Instant now, const PeerId& peer, const T& message);

  void wait_for_fewer(Instant now);
  void release(const std::string& name);
  void become_ready(Instant now, Member& member, const Hello& hello);
  std::optional<Refuse> objection_to(const Member& member, const Vote& vote) const;
  void count_vote(Instant now, Member& member, const Vote& vote);
  void wait_through_rest(Member& member, const Vote& vote);
  void take_answer(Instant now, Member& member, const Vote& vote);
  void count_abstention(Member& member, const Vote& vote, bool follows_pause);
  void wait_no_longer(Instant now, Member& member);
  void note_late(Instant now, Member& member, RoundId voted);

  void try_begin(Instant now);
  void begin(Instant now);
  void open_round(Instant now);
  VoteTerms terms_of(RoundId round) const;
  void restore_last_terms();
  Closing closing_at(Instant now) const;
  void try_close(Instant now);
  Instant evaluation_due() const;
  void time_evaluation_by_round(Instant now);
  void note_wait();
  void give_up_missing();
  void close_round(Instant now, Closing closing);
  void count_voters();
  void compare_voters();
  void complete_round(Instant now);
  void count_mismatches();
  void check_stop(Instant now);
  void try_finish(Instant now);

  void publish(const Message& message);
  bool is_snapshot_due(RoundId next_round) const;
  void save_last_snapshot();
  void save_marks();
  void break_off(const char* why);
  void finish();
  Welcome welcome_for(const Member& member) const;
  /// True if the agent has to fetch a given initial model before its first vote, because the seed
  /// does not determine it.
  bool fetches_start(const Member& member) const {
    return !job_.start.empty() && member.statistics.votes() == 0;
  }
  /// Cost: O(agents), so it is not called for single messages.
  void adapt_deadline_length();
  std::uint32_t deadline_ms() const;
  std::size_t vote_signs_count() const;
  bool rounds_can_close(Instant now) const;

  Job job_;
  RunId run_;
  Roster roster_;
  CatchUpServer catch_up_;
  Replica replica_;
  std::unique_ptr<RateController> controller_;
  std::optional<Normalisation> normalisation_;
  StartTerms start_;
  bool continues_;
  std::string misfit_of_start_;
  std::optional<PrivacyPlan> privacy_;
  double epsilon_reported_ = 0;  // the largest of all votes

  Phase phase_ = Phase::Gathering;
  std::unique_ptr<VoteRule> rule_;
  DataComparison data_;
  FirstVotes first_votes_;
  struct OpenRound {
    Instant opened{}, deadline = kNever;
    std::uint32_t refused = 0;
    bool has_rest = false;           // of a slowed board, for which the deadline was extended
    std::uint64_t waits = 0;         // deadlines that passed without a quorum
    std::size_t without_budget = 0;  // agents that have spent their privacy budget
    Instant last_answer = kNever;
    bool was_held = false;  // for a board
  };
  OpenRound round_;
  RoundId counted_from_;
  Bytes saved_marks_;
  // Since this process started:
  std::optional<std::size_t> last_voters_;  // that count_voters() has counted
  std::uint64_t rounds_closed_ = 0;
  Duration rounds_time_{};
  Duration deadline_length_ = job_.round.deadline_max;
  std::deque<Instant> earlier_opened_;   // times at which earlier rounds were opened, newest last
  Instant held_until_ = Instant::min();  // see RoundsHeld

  // The round between publishing and complete_round(). The votes still belong to it.
  SharedUpdate closed_;
  SignVector closed_ties_;
  std::optional<Majority> closed_rotated_;  // see RoundOutcome::of_rotated

  double last_loss_ = std::numeric_limits<double>::quiet_NaN();

  RunOutbox out_;
  Admission admission_;
  Evaluations evaluations_;
  RunEnd end_;
  BoardHold hold_{context(), end_};
  TensorMerger merger_;
};

/// The saved form of a normalisation. unpack_normalisation() fails with Corrupt.
Bytes pack_normalisation(const Normalisation& normalisation);
Result<Normalisation> unpack_normalisation(ByteView bytes);

}  // namespace signet
