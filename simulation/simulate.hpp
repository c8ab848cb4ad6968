#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "agent/trainer/trainer.hpp"
#include "coordinator/round/admission/start_terms.hpp"
#include "core/base/result.hpp"
#include "core/data/dataset.hpp"
#include "core/job/job.hpp"
#include "simulation/baselines/baseline.hpp"
#include "simulation/boards.hpp"
#include "simulation/liar_spec.hpp"
#include "simulation/presence.hpp"
#include "simulation/split.hpp"
#include "simulation/trace.hpp"

namespace signet {

/// Samples per vote of the weakest and the strongest agent, to simulate different boards.
struct BatchRange {
  std::size_t low = 1, high = 1;

  bool operator==(const BatchRange&) const = default;
};

/// Parses "8-256": 1 to 65536 samples, the smaller number first. Fails with Malformed; the message
/// has the given text and the valid ones.
Result<BatchRange> parse_batches(std::string_view text);
/// [agents] sizes from low to high as a geometric sequence, rounded.
std::vector<std::size_t> spread(const BatchRange& range, std::size_t agents);

/// Options of a simulation besides the job.
struct SimulateOptions {
  std::optional<BaselineSpec> baseline;  ///< none: sign voting as defined by the job
  SplitSpec split;                       ///< for deal_out()
  std::optional<LiarSpec> liars;         ///< for votes, and baselines with local steps
  PresenceSpec presence = {};            ///< the same
  std::optional<BatchRange> batches;     ///< none: training.batch of the job
  std::vector<float> start;              ///< x_0 of the model; empty: from the job's seed
  std::size_t threads = 1;               ///< does not affect the result
  /// Makes each board's trainer of an external model; empty for other models.
  std::function<std::unique_ptr<Trainer>(const Job& job, std::size_t agent)> make_trainer;
  /// Called once for each completed round; may be empty.
  std::function<void(const TraceRow&)> progress;
  SharedTensors start_tensors = {};  ///< of an external model
  StartTerms start_terms = {};
  /// Gets the warnings of the coordinator; may be empty.
  std::function<void(const std::string&)> warn = {};
};

/// Deals out `train` to job.round.agents boards named agent-0, agent-1, ... Fails like split().
Result<SimulatedBoards> deal_out(const Job& job, const Dataset& train, const SplitSpec& spec);
/// job.round.agents boards without data, for options.make_trainer.
SimulatedBoards external_boards(const Job& job);

/// Trains `job` in this process. There must be job.round.agents boards.
///
/// Votes use the state machines and messages of both daemons, without faults, on a virtual clock.
/// The final digest is that of a networked run with the same job, seed, names and data. Ignores
/// stop.wall_time, because time is virtual. See train_baseline() for other methods.
///
/// Memory: one copy of the data, about 9 d bytes per agent (replica, momentum and signs), and
/// scratch memory per thread.
///
/// An agent that is away (options.presence) has stopped. When it returns, it starts without its
/// momentum, catches up, and votes in the round that is open.
///
/// Fails like run_normalisation(), train_baseline() and Presence::check(), and with Mismatch if the
/// data do not suit the model, or if a stop condition of the job needs test data and there are
/// none.
Result<Trace> simulate(const Job& job, const SimulatedBoards& boards, std::optional<Dataset> test,
                       const SimulateOptions& options);

}  // namespace signet
