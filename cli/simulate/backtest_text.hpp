#pragma once

#include <string>

#include "cli/simulate/backtest.hpp"
#include "core/base/json.hpp"

namespace signet {

/// One line about all boards. The job must have alarms.
std::string backtest_summary(const Backtest& backtest);
/// The boards and the other sensitivities; "" for a job without alarms.
std::string backtest_tables(const Backtest& backtest);
/// docs/formats.md lists the keys.
Json backtest_json(const Backtest& backtest);

}  // namespace signet
