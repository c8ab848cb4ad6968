#pragma once

#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "agent/guest/allowance.hpp"
#include "agent/guest/board_state.hpp"
#include "agent/trainer/trainer.hpp"
#include "core/base/bytes.hpp"
#include "core/base/machine_events.hpp"
#include "core/base/result.hpp"
#include "core/job/job.hpp"
#include "core/optim/replica.hpp"
#include "core/wire/messages.hpp"

namespace signet {

// Events of an agent.

/// A message of the coordinator. Its views must be valid during step().
struct Arrived {
  Message message;
};
/// Result of LoadData.
struct DataLoaded {
  DataSummary summary;
  std::vector<float> initial_parameters;        ///< x_0, from the job's model and seed
  std::shared_ptr<const Bytes> constants = {};  ///< from the job's last KeepStart; may be null
};
/// Result of LoadData for a job with open sizes.
struct SizesMeasured {
  DataSizes sizes;
};
/// Result of LoadData if the job has a backbone that the board has not stored.
struct BackboneMissing {};
/// The board has other data with the same columns.
struct DataChanged {
  DataSummary summary;
};
struct DataFailed {
  Error error;
};
/// There will be no more gradients.
struct TrainerFailed {
  TrainerProblem problem;
};
/// Result of Train. Must be valid during step().
struct Trained {
  const Contribution* contribution = nullptr;
};
/// The answer to Measure.
struct Measured {
  std::shared_ptr<const std::vector<float>> parameters;  ///< the evaluated parameters
  HoldoutSums sums;
};
/// The answer to CollectTensors.
struct TensorsCollected {
  std::shared_ptr<const Replica> replica;
  ExternalTensors tensors;
};
/// How much training may use the board from now on. Initially there is no limit.
struct AllowanceChanged {
  Allowance allowance;
  /// Set if this is the reason. `allowance.why` is then its text, and stays on the board.
  std::optional<TrainerProblem> trainer_problem = {};
};
/// A new connection to the coordinator was established, or has turned out to be of the other kind.
struct Connected {
  bool is_far = false;  ///< see core/base/far_timers.hpp
};
/// There is no connection to the coordinator. Only needed while AgentSession::is_idle().
struct Disconnected {};
/// The coordinator rejects this board's key.
struct KeyDenied {};
/// The agent has no keys, and the coordinator is not known to be its own user's.
struct StrangerListens {};
using AgentEvent =
    std::variant<Arrived, DataLoaded, SizesMeasured, BackboneMissing, DataChanged, DataFailed,
                 TrainerFailed, Trained, Measured, TensorsCollected, TimePassed, AllowanceChanged,
                 Connected, Disconnected, KeyDenied, StrangerListens, StopRequested>;

// Actions for the caller, to be performed in this order.

/// The frames are shared, because the session may send them again, and large ones should not be
/// copied.
struct Send {
  std::shared_ptr<const std::vector<Bytes>> frames;
};
/// Close the connection, drop queued messages, and connect again.
struct Reconnect {};
/// Load the data for this job in the background, then send the event DataLoaded, SizesMeasured,
/// BackboneMissing or DataFailed. Store the backbone if the job has its bytes.
struct LoadData {
  Job job;
  std::string name;  ///< the agent's name, which its batches depend on
  /// The model of the work so far, which the session has given up.
  struct LastModel {
    std::shared_ptr<const Replica> replica;  ///< null if there is none
    SharedTensors tensors;
  };
  LastModel last = {};
  /// Welcome::digest. If the board holds these parameters, DataLoaded may have them in place of
  /// x_0.
  std::uint64_t digest = 0;
};
/// The session has a valid replica when it gives this.
struct UseNormalisation {
  Normalisation normalisation;
  bool given_start = false;  ///< the run began with a given model
};
/// Compute the contribution to `round` in the background, then send the event Trained. The
/// session's replica does not change until then.
struct Train {
  RoundId round;
  VoteTerms terms = {};
  AgentId agent = {};  ///< the coordinator's number of this agent
  RunId run = {};
  std::shared_ptr<const CountedVote> counted = {};  ///< null unless a rotated vote was counted

  /// Tells `trainer` all of this. Its learn() follows.
  void prepare(Trainer& trainer) const {
    trainer.use_run(run);
    trainer.use_terms(terms, agent);
    if (counted) trainer.use_counted(counted);
  }
};
/// Judge parameters on some of the samples that are kept out of the training, from number `first`
/// on, in the background and after a gradient that is due; answer with Measured. The other samples
/// are asked for later, so that no gradient waits for all of them.
struct Measure {
  std::shared_ptr<const std::vector<float>> parameters;
  std::size_t first = 0;
  /// The parameters are the final ones: answer with Trainer::measure_adapted() instead.
  bool adapted = false;
};
/// Give the run's names and buffers to the trainer, before later work.
struct UseTensors {
  SharedTensors tensors;
};
/// Get the trainer's tensors for these parameters in the background; answer with TensorsCollected.
struct CollectTensors {
  std::shared_ptr<const Replica> replica;
};
/// Store a downloaded part of an external job's starting model, for the job's later runs.
struct KeepStart {
  std::shared_ptr<const std::vector<float>> parameters = {};  ///< one of both is null
  std::shared_ptr<const Bytes> constants = {};
};
/// Why the process of an agent ends.
enum class Ending { Finished, Stopped, Refused, BadData, BadJob, TrainerFailed };
struct Exit {
  Ending ending = Ending::Finished;
  std::string text;
};
using AgentAction = std::variant<Send, Reconnect, LoadData, UseNormalisation, Train, Measure,
                                 UseTensors, CollectTensors, KeepStart, Note, Exit>;
using AgentActions = std::vector<AgentAction>;

}  // namespace signet
