#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "coordinator/app/open_fleet.hpp"
#include "coordinator/config/config.hpp"
#include "coordinator/config/options.hpp"
#include "coordinator/model/evaluator.hpp"
#include "coordinator/model/given_model.hpp"
#include "coordinator/round/round_machine.hpp"
#include "coordinator/store/store.hpp"
#include "core/config/exit_code.hpp"
#include "core/job/job.hpp"
#include "core/model/network.hpp"
#include "core/platform/net/keys.hpp"
#include "core/platform/net/transport.hpp"

namespace signet {

class CoordinatorDaemon;

/// All parts of a run, in the order of their creation.
struct Run {
  CoordinatorOptions options;
  CoordinatorConfig config;
  Job job;
  std::optional<Network> network;
  std::optional<Evaluator> evaluator;        // none without test data
  std::optional<GivenModel> given;           // from model.start, until the run is opened
  std::optional<NoCoreDumps> no_core_dumps;  // none without a secret key
  std::optional<OpenedFleet> fleet;          // none without keys
  std::unique_ptr<CoordinatorTransport> transport;
  std::unique_ptr<Store> store;
  std::unique_ptr<RoundMachine> machine;
};

/// Logs the error and returns the code.
ExitCode fail(ExitCode code, const Error& error);

/// Reads the configuration file and applies the command line options.
Result<CoordinatorConfig> read_config(const CoordinatorOptions& options);

// These functions log their errors and return the exit code.

/// Reads configuration, job and model.
std::optional<ExitCode> read_run(Run& run);
/// Loads the test data and checks the paths for results.
std::optional<ExitCode> prepare_run(Run& run);
/// Opens the ports and the state file, and creates the round machine of a new or saved run.
std::optional<ExitCode> open_run(Run& run);

/// Evaluates and exports the model, and reports the end of the run. `code` is the result of the
/// daemon.
ExitCode report_end(Run& run, CoordinatorDaemon& daemon, ExitCode code);

}  // namespace signet
