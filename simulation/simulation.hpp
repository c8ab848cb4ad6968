// A simulation runs the real state machines of coordinator and agents in one process, with a
// virtual clock and network. A seed decides all *faults*, so any run can be replayed. A *referee*
// checks the guarantees after each event.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "agent/session/agent_session.hpp"
#include "agent/trainer/learner.hpp"
#include "coordinator/model/evaluator.hpp"
#include "coordinator/results/run_results.hpp"
#include "coordinator/round/round_machine.hpp"
#include "core/base/time.hpp"
#include "core/data/dataset.hpp"
#include "core/job/job.hpp"
#include "simulation/boards.hpp"
#include "simulation/disk.hpp"
#include "simulation/faults.hpp"
#include "simulation/liars.hpp"
#include "simulation/pool.hpp"
#include "simulation/presence.hpp"
#include "simulation/referee.hpp"

namespace signet {

/// Gets the results of a simulation while it runs, on the thread that calls run().
class FleetObserver {
 public:
  virtual ~FleetObserver() = default;
  /// A round was closed, saved and published.
  virtual void reported(const RoundReport& report) = 0;
  /// An evaluation on the test data, or else by agents, was saved.
  virtual void evaluated(const Evaluated& evaluation) = 0;
  /// The coordinator writes a line to its log.
  virtual void noted(const Note& /*note*/) {}
};

/// Options of a simulated fleet.
struct FleetOptions {
  /// Number of threads for gradients. Does not affect the result.
  std::size_t threads = 1;
  /// Samples per vote of each agent, [agents]; empty: as in the job.
  std::vector<std::size_t> batches;
  /// Further time that the first agent needs for each batch of a vote.
  Duration slowness = {};
  std::vector<float> start = {};     ///< x_0 of the model; empty: from the job's seed
  SharedTensors start_tensors = {};  ///< of an external model
  StartTerms start_terms = {};
  LiarSpec liars;
  /// An agent that is away has stopped, and starts anew when it returns. Only without faults.
  PresenceSpec presence = {};
  FleetObserver* observer = nullptr;  ///< may be null; must outlive the run
  /// Creates a replacement for an agent's learner; none: agents compute gradients of their data.
  std::function<std::unique_ptr<Trainer>(const Job& job, std::size_t agent)> make_trainer;
  /// The coordinator's disk; null: a MemoryFleetDisk.
  std::shared_ptr<FleetDisk> disk;
  /// If set, only these faults may happen.
  std::optional<std::set<Fault>> only;
  /// Gets a line for each event. A word that begins with # is the digest of what is sent, saved or
  /// shown, so that the lines of two builds differ if those do.
  std::function<void(Instant, const std::string&)> trace;
  /// Limit of events in a run, beyond which it fails; 0: unlimited.
  std::uint64_t events_max = 0;
  /// The run ends as soon as an agent gives up, because the coordinator may wait for it for ever.
  bool needs_all_agents = false;
  /// See Referee::check_sample(). Only without faults.
  bool checks_sample = false;
};

/// Size of all messages from and to an agent, including lost ones.
struct AgentTraffic {
  std::uint64_t up = 0, down = 0;  ///< bytes
};

/// Result of a simulated run.
struct FleetResult {
  std::optional<RunSummary> summary;    ///< none if the time limit was reached
  std::vector<std::string> violations;  ///< violated invariants in the order of their detection
  std::uint64_t digest = 0;             ///< of the last committed replica
  std::uint64_t rounds = 0;             ///< committed
  std::uint64_t coordinator_crashes = 0, agent_crashes = 0, messages = 0;
  std::uint64_t partitions = 0, rounds_lost = 0;  ///< lost in power cuts and repeated
  std::uint64_t events = 0;
  std::vector<Fault> faults;        ///< all faults that happened, in order
  std::size_t agents_finished = 0;  ///< agents that were told about the end
  Duration finished_at{};           ///< time of the coordinator
  std::uint64_t resyncs = 0;        ///< replicas that detected a difference
  std::vector<RoundReport> reports;
  std::vector<Evaluated> evaluations;  ///< as they were saved
  Quality quality;  ///< of the offered model, on test data or else held-out samples
  ModelScore last;  ///< of the final model
  ModelOutcome outcome = {};
  AdaptedResults adapted;
  std::optional<ExportedModel> best;        ///< an earlier model with a better result
  std::vector<BoardsJudged> by_boards;      ///< evaluations by agents
  std::vector<float> parameters;            ///< of the coordinator at the end of the run
  std::optional<std::uint64_t> carry_from;  ///< the first round of votes with a carry
  std::uint64_t samples = 0;                ///< gradients of single samples, summed over all agents
  std::uint64_t bytes_up = 0, bytes_down = 0;  ///< sums of `traffic`
  std::vector<AgentTraffic> traffic;           ///< [agents]
  Duration virtual_time{};
  std::size_t local_steps = 1;  ///< of a vote
  std::string gave_up;          ///< the first agent that did, with its reason; "": none
  Normalisation normalisation;  ///< of the run
  SharedTensors tensors;        ///< of an external model, at the end of the run
  /// [agents], the final parameters with each agent's local layers; empty without such layers, and
  /// for an agent that was away at the end.
  std::vector<std::vector<float>> board_parameters;
};

/// Simulates a fleet in one process, with the state machines, learners and message encoding of the
/// daemons. The clock is virtual, and lost, delayed and repeated messages and crashes are random.
/// Checks the invariants of docs/architecture.md after each event. Deterministic: a seed always
/// gives the same run. Gradients of the same virtual time are computed in parallel, everything else
/// on the calling thread.
class Simulation {
 public:
  /// Fails like Network::create().
  static Result<std::unique_ptr<Simulation>> create(Job job, const SimulatedBoards& boards,
                                                    std::optional<Dataset> test, FleetFaults faults,
                                                    std::uint64_t seed, FleetOptions options = {});
  /// The same for numbered_boards().
  static Result<std::unique_ptr<Simulation>> create(Job job, std::vector<Dataset> shards,
                                                    std::optional<Dataset> test, FleetFaults faults,
                                                    std::uint64_t seed, FleetOptions options = {});
  ~Simulation();

  /// Runs until the coordinator and all agents have ended, or until `limit` of virtual time.
  FleetResult run(Duration limit);

 private:
  struct Process;
  struct Node;
  struct Wire;
  struct Delivery;
  struct Later;

  Simulation(Job job, const SimulatedBoards& boards, FleetFaults faults, std::uint64_t seed,
             FleetOptions options);

  // Events (fleet.cpp):
  void schedule(Instant at, Delivery delivery);
  void take_due();
  void handle(std::size_t index);  // index in due_
  bool over() const;
  bool alive(const Delivery& delivery) const;
  void violation(std::string what);
  void check_agent(std::size_t index);
  void check_everybody();
  bool faults_on() const { return now_ - Instant{} < faults_.faults_end; }
  bool strikes(FaultKind kind, std::uint32_t subject);
  Duration between(std::uint32_t subject, Duration low, Duration high) {
    return dice_.between(subject, low, high);
  }
  void trace(const std::string& what) const {
    if (options_.trace) options_.trace(now_, what);
  }
  void trace(std::string_view what, ByteView contents) const;

  // Processes and their clocks (fleet_processes.cpp):
  void start_clock(Process& process, std::uint32_t subject);
  Instant local(const Process& process) const;
  Instant global(const Process& process, Instant local) const;
  void maybe_stand_still(Process& process, std::uint32_t subject);
  bool maybe_pause(std::size_t index);
  void resume(const Delivery& d);
  bool postpone(const Delivery& delivery);
  void wake(const Delivery& delivery);
  void check_wait(const std::string& who, const Process& process, Instant deadline);
  void keep_presence();
  void check_presence(const RoundReport& report);
  Duration training_time(std::size_t index);

  // Coordinator (fleet_coordinator.cpp):
  void start_coordinator();
  bool recover_coordinator();
  void crash_coordinator();
  void stop_coordinator();
  void restart_coordinator_later();
  void to_coordinator(const Delivery& delivery);
  void judge_vote(std::size_t agent, const Vote& vote, std::optional<RefusalReason> refusal);
  void step_coordinator(const CoordinatorEvent& event);
  void schedule_coordinator_tick();
  void perform(CoordinatorActions actions);
  bool perform_one(CoordinatorAction& action);  // false if the coordinator crashed
  bool perform_one(SendTo& to);
  void send_to(const PeerId& peer, std::shared_ptr<const std::vector<Bytes>> frames);
  bool perform_one(Publish& publish);
  bool perform_one(const SaveRound& round);
  bool save_by(const std::function<Status()>& call);
  void trace_status() const;

  // Its results (simulation_results.cpp):
  Status recover_results_of_run();
  bool advance_results();  // false if the coordinator crashed
  bool perform_result(const ResultAction& action);
  void write_model(ExportedModel model);
  std::optional<KeptModel> best_written() const;
  void check_saved(const ResultAction& action);
  void finish();

  // Agents (fleet_agents.cpp):
  void start_agent(std::size_t index);
  void stop_agent(std::size_t index);  // ends its process, which starts again later
  void crash_agent(std::size_t index);
  void to_agent(const Delivery& delivery);
  void load(std::size_t index, const LoadData& action);
  void compute_due();
  void measure(const Delivery& delivery);
  void step_agent(std::size_t index, const AgentEvent& event);
  void schedule_agent_tick(std::size_t index);
  void perform(std::size_t index, AgentActions actions);
  void perform_one(std::size_t index, AgentAction& action);
  void exit_agent(std::size_t index, const Exit& exit);

  // Network (fleet_network.cpp):
  void transmit(Delivery delivery);
  void arrive_later(Delivery delivery);
  void look_at(Wire& wire, std::size_t agent, bool up);
  void carry(const Delivery& look);
  bool cut_off(const Delivery& delivery);
  void cut(std::size_t agent, std::uint64_t directions, Duration length);
  bool connected(const Delivery& delivery);
  void tamper_with(const Delivery& delivery);
  std::string described(const Delivery& delivery) const;

  Job job_;
  RunId run_;
  std::vector<std::shared_ptr<const Dataset>> shards_;
  FleetFaults faults_;
  FleetOptions options_;
  FaultDice dice_;
  Pool pool_;
  std::vector<Workspace> workspaces_;  // one per thread
  Liars liars_;
  Presence presence_;
  std::optional<RoundId> kept_;  // the last round for which agents have stopped and started
  bool returns_ = false;         // an agent has started for this round
  Instant now_{};
  std::uint64_t sequence_ = 0;
  std::shared_ptr<FleetDisk> disk_;
  std::unique_ptr<Process> coordinator_;
  Instant next_coordinator_tick_{};
  bool disk_is_full_ = false, power_was_cut_ = false;
  std::unique_ptr<Store> store_;
  std::unique_ptr<RoundMachine> machine_;
  std::optional<RunResults> results_;
  std::optional<RunSummary> summary_;  // of this process of the coordinator
  // The model files, which outlive the coordinator:
  std::optional<ExportedModel> last_model_, best_model_;
  bool write_failed_ = false;  // the best model may be missing since
  std::vector<std::unique_ptr<Node>> nodes_;
  std::size_t present_ = 0;   // running agents that were not told about the end
  std::vector<Later> queue_;  // a heap
  std::vector<Later> due_;    // events taken from the heap, in the order of processing
  std::vector<const Contribution*> computed_;  // for each event in due_ that is a gradient
  std::vector<float> initial_parameters_;
  std::optional<Referee> referee_;
  std::optional<Evaluator> evaluator_;  // none without test data
  // Event for the round machine after the current actions.
  std::optional<Evaluated> evaluated_;
  std::vector<PeerGone> gone_;
  FleetResult result_;
};

}  // namespace signet
