#pragma once

#include <memory>
#include <string>
#include <vector>

#include "coordinator/round/admission/start_terms.hpp"
#include "core/base/result.hpp"
#include "core/data/dataset.hpp"
#include "core/data/holdout/holdout.hpp"
#include "core/job/job.hpp"

namespace signet {

/// A board of a simulation, with its data as they were read.
struct SimulatedBoard {
  std::string name;  ///< valid for is_name(), and unique
  std::shared_ptr<const Dataset> data;
};
using SimulatedBoards = std::vector<SimulatedBoard>;

/// Boards named agent-0, agent-1, ...
SimulatedBoards numbered_boards(std::vector<Dataset> shards);

/// A board as its agent has it once the run has begun.
struct ReadyBoard {
  std::string name;
  std::shared_ptr<const Dataset> data;  ///< with the run's order of columns and classes
  Normalisation normalisation;          ///< the run's, or its own if normalises_on_boards()
  HoldoutSplit split;                   ///< `held` are the samples that an agent reports on
};

struct ReadyFleet {
  Normalisation normalisation;  ///< of the run
  std::vector<ReadyBoard> boards;
};

/// The normalisation with which a coordinator begins a run of these boards. `test` may be null.
/// Fails with Mismatch, naming the board, if its data do not suit the model, the other boards or
/// the test data.
Result<Normalisation> run_normalisation(const Job& job, const SimulatedBoards& boards,
                                        const Dataset* test, const StartTerms& start);

/// `run` must be a normalisation of a run of these boards. Data are copied only if their order
/// changes.
ReadyFleet ready_fleet(const Job& job, const SimulatedBoards& boards, Normalisation run);

/// `job` for a round machine, which compares the names of the boards' columns and classes with
/// those of the test data. `test` may be null.
Job with_test_names(Job job, const Dataset* test);

}  // namespace signet
