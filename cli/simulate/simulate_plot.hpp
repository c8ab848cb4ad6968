#pragma once

#include "cli/simulate/simulate_data.hpp"
#include "simulation/trace.hpp"

namespace signet {

/// Writes the picture of --plot: the shared model on the test data, or else on the boards' held-out
/// samples. For anomalies, it has each board's own model on that board's data. Fails
/// like reading and writing files, and with Missing if no sample is held out.
Status plot_simulation(const SimulateCommand& command, const Job& job, const Trace& trace,
                       const ReadyFleet& fleet, const SimulationData& data);

}  // namespace signet
