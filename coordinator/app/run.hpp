#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>

#include "coordinator/app/continuation.hpp"
#include "coordinator/config/config.hpp"
#include "coordinator/config/options.hpp"
#include "coordinator/model/evaluator.hpp"
#include "coordinator/model/given_model.hpp"
#include "coordinator/round/round_machine.hpp"
#include "coordinator/store/store.hpp"
#include "core/config/exit_code.hpp"
#include "core/data/settings/sizes.hpp"
#include "core/job/job.hpp"
#include "core/model/network.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/net/transport.hpp"

namespace signet {

class Training;

/// All parts of a run, in the order of their creation.
struct Run {
  CoordinatorOptions options;
  CoordinatorConfig config;
  ReadFile read_file = signet::read_file;  // for the job and the files that it names
  std::string folder;                      // of the state file under `serve`; otherwise ""
  Job job;
  DataSizes test_sizes;                // only while the job has open sizes
  std::optional<Network> network;      // none while the job has open sizes
  std::optional<Evaluator> evaluator;  // none without test data
  std::optional<GivenModel> given;     // from model.start, until the run is opened
  std::optional<RunOrigin> origin;  // of a model to continue, until the sizes show whether it fits
  std::uint64_t continued = 0;      // the run of that model if it fits
  std::set<std::string> gathered_classes;      // with the sizes
  std::map<std::string, std::uint64_t> marks;  // the same; see RunOrigin
  std::uint64_t settings = 0;                  // see settings_digest(); only under `serve`
  std::unique_ptr<Store> store;
  std::unique_ptr<RoundMachine> machine;

  /// Sets `folder`, and the state file in it. Needs the job.
  void move_to(const std::string& new_folder);
};

/// An error with the exit code that it causes.
struct Failure {
  ExitCode code = ExitCode::Other;
  Error error;
};

/// Logs the error and returns the code.
ExitCode fail(const Failure& failure);

/// Reads the configuration file and applies the command line options.
Result<CoordinatorConfig> read_config(const CoordinatorOptions& options);

/// Reads the job. Open sizes are taken from the saved run, if the job continues one.
std::optional<Failure> read_run(Run& run);
/// Creates the network, loads the test data and checks the paths for results. While the job has
/// open sizes, it only checks what it can: call it again with the complete job.
std::optional<Failure> prepare_run(Run& run);
/// Fails if open_run() would refuse the job because the state file has a run of another one.
std::optional<Failure> check_saved_run(const Run& run);
/// Opens the state file, and creates the round machine of a new or saved run. Needs the network.
std::optional<Failure> open_run(Run& run);

/// Reports the end of the run. Returns its exit code.
ExitCode report_end(const Run& run, const Training& training, const Traffic& traffic);

}  // namespace signet
