#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "core/base/result.hpp"
#include "simulation/boards.hpp"
#include "simulation/simulate.hpp"

namespace signet {

/// The results of four answers on the same samples.
struct ComparedScores {
  std::uint64_t samples = 0;
  ModelScore trivial, alone, federated, pooled;
};

struct ComparedBoards {
  std::vector<ComparedScores> boards;  ///< in the order of the fleet
  ComparedScores all;
};

/// The results of the fleet and of its alternatives.
struct FleetComparison {
  std::vector<std::string> boards;
  double adam_rate = 0;
  /// On the test data, of which only `alone` differs between boards; `all` has its mean.
  std::optional<ComparedBoards> test;
  /// On each board's own held-out samples; `all` combines them as a coordinator does.
  std::optional<ComparedBoards> held_out;
};

/// Compares the result of simulate() with the trivial answer, and with Adam on each board alone and
/// on the data of all boards. Adam has the same start, batches, number of gradients and settings of
/// the job. A board alone normalises by its own figures and has the default weight decay of its own
/// samples; for a reconstruction it keeps the fleet's normalisation, which is the unit of the loss.
///
/// Adam's rate falls as a half cosine from 0.003 or 0.03, whichever gives the lower training loss
/// on the data of all boards.
///
/// `test` must have the run's order of columns and classes. Fails like
/// train_baseline().
Result<FleetComparison> compare(const Job& job, const ReadyFleet& fleet,
                                std::optional<Dataset> test, const Trace& federated,
                                const SimulateOptions& options);

}  // namespace signet
