#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "core/base/result.hpp"
#include "simulation/boards.hpp"
#include "simulation/scores.hpp"
#include "simulation/simulate.hpp"

namespace signet {

/// The results of four answers on the same samples.
struct ComparedScores {
  SampleScore trivial, alone, federated, pooled;
};

/// The results of the fleet and of its alternatives. The lists have the order of the boards.
struct Comparison {
  std::vector<std::string> boards;
  double adam_rate = 0;
  /// On the test data, of which only `alone` differs between boards; empty without test data.
  std::vector<ComparedScores> test;
  /// On each board's own held-out samples; empty without evaluate.holdout.
  std::vector<ComparedScores> held_out;
};

/// The sums over all boards.
ComparedScores total(const std::vector<ComparedScores>& boards);

/// Compares the result of simulate() with the trivial answer, and with Adam on each board alone and
/// on the data of all boards. Adam has the same start, batches, number of gradients and settings of
/// the job. A board alone normalises by its own figures and has the default weight decay of its own
/// samples; for a reconstruction it keeps the fleet's normalisation, which is the unit of the loss.
///
/// Adam's rate falls as a half cosine from 0.003 or 0.03, whichever gives the lower training loss
/// on the data of all boards.
///
/// `test` may be null, and must have the run's order of columns and classes. Fails like
/// train_baseline().
Result<Comparison> compare(const Job& job, const ReadyFleet& fleet, const Dataset* test,
                           const Trace& federated, const SimulateOptions& options);

}  // namespace signet
