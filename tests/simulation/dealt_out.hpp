#pragma once

#include <optional>
#include <utility>
#include <vector>

#include "simulation/simulate.hpp"
#include "tests/support/catch.hpp"

namespace signet {

/// Simulates a fleet to which `train` is dealt out.
inline Result<Trace> simulate(const Job& job, const Dataset& train, std::optional<Dataset> test,
                              const SimulateOptions& options) {
  const auto boards = deal_out(job, train, options.split);
  if (!boards) return boards.error();
  return simulate(job, *boards, std::move(test), options);
}

/// A fleet of numbered boards, whose data must suit the job.
inline ReadyFleet fleet_of(const Job& job, std::vector<Dataset> shards) {
  const SimulatedBoards boards = numbered_boards(std::move(shards));
  auto normalisation = run_normalisation(job, boards, nullptr, {});
  if (!normalisation) FAIL(normalisation.error().message);
  return ready_fleet(job, boards, *std::move(normalisation));
}

}  // namespace signet
