#pragma once

#include <bit>
#include <cstdint>
#include <deque>
#include <limits>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "coordinator/roster/roster.hpp"
#include "coordinator/round/best_evaluation.hpp"
#include "coordinator/round/catch_up_server.hpp"
#include "coordinator/round/data_comparison.hpp"
#include "coordinator/round/events.hpp"
#include "coordinator/round/expected_agents.hpp"
#include "coordinator/round/holdout_best.hpp"
#include "coordinator/round/round_status.hpp"
#include "coordinator/round/tensor_merger.hpp"
#include "coordinator/round/training_clock.hpp"
#include "core/base/time.hpp"
#include "core/job/job.hpp"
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
  /// For Distribution::Auto: the job for agents if the data turn out to be unequal.
  std::string unequal_job_text = {};
  SharedTensors tensors = {};  ///< of an external model; null if none were given or saved
};

/// An evaluation by boards that is in progress.
struct BoardEvaluation {
  RoundId round;
  std::uint64_t digest = 0;
  SharedSnapshot snapshot;
  Instant opened{}, due = kNever;
  std::size_t expected = 0;       // boards
  std::set<std::string> missing;  // of them
  BoardHoldouts boards;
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
  /// `job_text` is sent to agents, and `update_port` is the port for updates. Fails with Corrupt if
  /// the saved state of the rate controller is invalid.
  static Result<std::unique_ptr<RoundMachine>> create(Job job, std::string job_text, RunState state,
                                                      std::uint16_t update_port, Instant now);

  /// Processes an event. Appends actions, which the caller must perform in this order.
  void step(Instant now, const CoordinatorEvent& event, CoordinatorActions& actions);
  /// Time of the next event TimePassed.
  Instant deadline() const;

  const Roster& roster() const { return roster_; }
  const Replica& replica() const { return replica_; }
  const TensorMerger& merger() const { return merger_; }
  bool begun() const { return normalisation_.has_value(); }
  /// Needs begun().
  const Normalisation& normalisation() const { return *normalisation_; }
  bool finished() const { return phase_ == Phase::Done; }
  std::uint16_t update_port() const { return update_port_; }
  /// State in one line for people: "round 412 of 705, loss 0.31, waiting for 2 of 4 agents".
  std::string status_line() const;
  const BestEvaluation& best_evaluation() const { return best_; }
  /// State for programs.
  RoundStatus status(Instant now) const;
  /// Evidence for agents with wrong or random votes, from the votes since this process started.
  const FirstVotes& first_votes() const { return first_votes_; }
  /// Last evaluation by boards since this process started.
  const std::optional<HoldoutResult>& held_out() const { return held_out_; }
  /// The board with the worst result in held_out(), which must have a value.
  const WorstBoard& worst_board() const { return worst_board_; }
  /// Whether the job's loss has an accuracy.
  bool model_has_accuracy() const { return has_accuracy(job_.model.loss); }
  /// The name of a class, or its number if it has none.
  std::string class_name(std::size_t label) const;
  /// True if two boards use this agent's key, and thus take its name from each other.
  static bool shares_key(const Member& member, Instant now);
  /// True if another board wants to join under this agent's name, which it cannot while this one is
  /// connected.
  static bool shares_name(const Member& member, Instant now);

 private:
  using Phase = RunPhase;
  // Weight of the newest value in smoothed figures of an agent.
  static constexpr double kSmoothing = 0.2;

  RoundMachine(Job job, std::string job_text, RunState state, std::uint16_t update_port,
               Instant now);

  void on(Instant now, const PeerMessage& event);
  void on(Instant now, const PeerGarbage& event);
  void on(Instant now, const PeerGone& event);
  void on(Instant now, const AgentRevoked& event);
  void on(Instant now, const AgentRenamed& event);
  void on(Instant now, const TimePassed& event);
  void on(Instant now, const RoundsHeld& event);
  void on(Instant now, const Evaluated& event);
  void on(Instant now, const StopRequested& event);

  void on_message(Instant now, const PeerId& peer, const Hello& hello);
  void join(Instant now, const PeerId& peer, const Hello& hello, bool proven);
  void join_with_key(Instant now, const PeerId& peer, Hello hello, const std::string& name);
  void on_message(Instant now, const PeerId& peer, const Vote& vote);
  void on_message(Instant now, const PeerId& peer, const Holdout& holdout);
  void on_message(Instant now, const PeerId& peer, const Tensors& report);
  void on_message(Instant now, const PeerId& peer, const CatchUpRequest& request);
  void on_message(Instant now, const PeerId& peer, const Heartbeat& heartbeat);
  void on_message(Instant now, const PeerId& peer, const Goodbye& goodbye);
  template <typename T>
  void on_message(Instant now, const PeerId& peer, const T& message);

  bool two_boards(Instant now, const PeerId& peer, const std::string& name);
  void wait_for_fewer(Instant now);
  void check_holder(Instant now, const std::string& name);
  void note_claim(Instant now, Member& holder);
  void save_agent(Member& member);
  Result<DataSummary> fit_data(const DataSummary& data, const Member& member) const;
  void become_ready(Instant now, Member& member, const Hello& hello);
  std::optional<Refuse> objection_to(const Member& member, const Vote& vote) const;
  void count_vote(Instant now, Member& member, const Vote& vote);
  void measure_response(Instant now, Member& member);
  void count_abstention(Member& member, const Vote& vote);
  void wait_no_longer(Instant now, Member& member);
  void note_late(Instant now, Member& member, RoundId voted);

  bool boards_evaluate_after(std::uint64_t done) const;
  void expect_judgements(Instant now);
  void close_judging(Instant now);
  bool compare_judgements(const BoardEvaluation& closed);
  void rename_in_judgements(const std::string& from, const std::string& to);
  void note_no_holdout(const Member& member);

  void begin(Instant now);
  void decide_distribution();
  void use_rules_of_job();
  void open_round(Instant now);
  void try_close(Instant now);
  void note_wait();
  void give_up_missing();
  void close_round(Instant now);
  void compare_voters();
  void complete_round(Instant now);
  void count_mismatches();
  void check_stop(Instant now);
  void begin_finish(Instant now, std::string why);
  void try_finish(Instant now);
  Instant goodbyes_until() const;

  void send(const PeerId& peer, const Message& message);
  void publish(const Message& message);
  void save_snapshot();
  void finish();
  void refuse(const PeerId& peer, Refuse refusal);
  void note(NoteLevel level, std::string text);
  void note_all(std::vector<Note> notes);
  static std::string counted(std::uint64_t n, const char* what);
  /// Events that may occur without end are only logged if this is true for their number.
  static bool is_power_of_two(std::uint64_t n) { return std::has_single_bit(n); }
  Welcome welcome_for(const Member& member) const;
  Goodbye final_goodbye() const;
  Heartbeat heartbeat_for(const Member& member) const;
  /// True if the agent has to fetch a given initial model before its first vote, because the seed
  /// does not determine it.
  bool fetches_start(const Member& member) const {
    return !job_.start.empty() && member.votes == 0;
  }
  Duration deadline_length() const;
  std::uint32_t deadline_ms() const;
  double elapsed_s(Instant now) const { return clock_.seconds_at(now); }
  Instant wall_end() const;
  bool rounds_can_close(Instant now) const;

  Job job_;
  std::string job_text_, unequal_job_text_;
  RunId run_;
  std::uint16_t update_port_;
  Roster roster_;
  CatchUpServer catch_up_;
  Replica replica_;
  std::unique_ptr<RateController> controller_;
  std::optional<Normalisation> normalisation_;

  Phase phase_ = Phase::Gathering;
  std::unique_ptr<VoteRule> rule_;
  DataComparison data_;
  FirstVotes first_votes_;
  struct OpenRound {
    Instant opened{}, deadline = kNever;
    std::uint32_t refused = 0;
    std::uint64_t waits = 0;  // deadlines that passed without a quorum
  };
  OpenRound round_;
  std::deque<Instant> earlier_opened_;   // times at which earlier rounds were opened, newest last
  Instant held_until_ = Instant::min();  // see RoundsHeld
  std::uint64_t rounds_without_step_ = 0;
  ExpectedAgents expected_;

  // The round between publishing and complete_round(). The votes still belong to it.
  SharedUpdate closed_;
  SignVector closed_ties_;

  bool evaluating_ = false;
  BestEvaluation best_;
  bool boards_decide_, old_agent_logged_ = false;
  std::optional<BoardEvaluation> judging_;
  std::optional<HoldoutResult> held_out_;
  WorstBoard worst_board_;
  HoldoutBest holdout_best_;
  double last_loss_ = std::numeric_limits<double>::quiet_NaN();
  TrainingClock clock_;
  TensorMerger merger_;
  Instant finishing_since_ = kNever, finish_until_ = kNever;
  RunSummary summary_;
  std::uint64_t garbage_ = 0;
  std::map<RefusalReason, std::uint64_t> refused_;
  CoordinatorActions* out_ = nullptr;  // of the current step()
};

/// The saved form of a normalisation. unpack_normalisation() fails with Corrupt.
Bytes pack_normalisation(const Normalisation& normalisation);
Result<Normalisation> unpack_normalisation(ByteView bytes);

}  // namespace signet
