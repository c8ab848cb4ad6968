#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "cli/simulate/backtest.hpp"
#include "cli/simulate/simulate_export.hpp"
#include "coordinator/console/quality_rows.hpp"
#include "core/job/privacy_plan.hpp"
#include "simulation/comparison.hpp"
#include "simulation/trace.hpp"

namespace signet {

/// Final figures of a simulation; nullopt if unknown.
struct SimulateReport {
  Trace trace;
  std::string method;
  std::uint64_t dimension = 0, agents = 0;
  double seconds = 0;                   ///< real time since the data were loaded
  std::uint64_t memory_peak_bytes = 0;  ///< physical memory of this process
  /// Additional memory since before the agents were created, divided by their number: the memory
  /// per agent if there are many. None for baselines.
  std::optional<std::uint64_t> memory_per_agent_bytes;
  bool held_out = false;  ///< the results are those of held-out samples
  std::optional<FleetComparison> comparison;
  ExportedFiles files;
  std::optional<PrivacyPlan> privacy;
  std::optional<Backtest> backtest;

  /// True if the result in `trace` is that of a backtest.
  bool is_of_later_rows() const { return backtest && backtest->boards.empty(); }
  double rounds_per_second() const {
    return seconds > 0 ? static_cast<double>(trace.rounds) / seconds : 0;
  }
};

/// As a table for people.
std::string simulate_table(const SimulateReport& report, Audience audience);
/// One JSON object. Unknown and infinite values are null.
/// `rows`: include each round.
std::string simulate_json(const SimulateReport& report, bool rows);

}  // namespace signet
