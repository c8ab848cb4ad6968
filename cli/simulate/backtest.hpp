// `simulate --test-from`: a *backtest* trains as if the logs and their periods ended at a date, and
// then applies each board's own model to its later rows.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "cli/simulate/simulate_data.hpp"
#include "core/predict/evaluation/alarm_tally.hpp"
#include "simulation/trace.hpp"

namespace signet {

struct BoardBacktest {
  std::string name;
  AlarmCounts counts = {};
  std::uint64_t rows = 0, rows_without_answer = 0;
};

struct SensitivityBacktest {
  double value = 0;
  AlarmCounts counts = {};  ///< of all boards
};

struct Backtest {
  LogTime from;
  /// These are only for faults and anomalies.
  std::vector<BoardBacktest> boards = {};
  std::string key = {};  ///< the job's key for the sensitivity
  std::vector<SensitivityBacktest> sensitivities = {};

  BoardBacktest of_all_boards() const;
};

/// The logs that have rows before the date, with their numbers of later rows. Warns of the others.
/// Fails like read_rows(), and with Mismatch and the range of the logs if they have no rows on one
/// side of the date.
Result<std::vector<BoardPath>> paths_for_backtest(const SimulateCommand& command, const Job& job,
                                                  std::vector<BoardPath> paths);

/// Also writes the picture of --plot. A job without alarms gets its usual result, which replaces
/// that in `trace`. Fails like reading and writing files.
Result<Backtest> run_backtest(const SimulateCommand& command, const Job& job,
                              const ReadyFleet& fleet, std::span<const BoardPath> paths,
                              Trace& trace);

}  // namespace signet
