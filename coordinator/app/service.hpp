#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "coordinator/app/open_fleet.hpp"
#include "coordinator/app/open_mqtt.hpp"
#include "coordinator/app/open_page.hpp"
#include "coordinator/app/run.hpp"
#include "coordinator/daemon/loop_parts.hpp"
#include "coordinator/store/write_budget.hpp"
#include "core/platform/files/disk_use.hpp"

namespace signet {

/// The parts of a coordinator that outlast a run: fleet, ports, control socket, page and broker.
class Service {
 public:
  /// `state` replaces `config.state`; the paths of the fleet and the control socket follow from it.
  Service(CoordinatorOptions options, const CoordinatorConfig& config, std::string state,
          Waker& waker, const StopSignals& signals);

  const CoordinatorOptions& options() const { return options_; }
  const CoordinatorConfig& config() const { return config_; }
  std::string folder() const { return folder_of(config_.state); }

  /// Opens the fleet and the ports, for a model of `dimension`. Call it before all other functions.
  std::optional<Failure> open_ports(std::size_t dimension, Operators::RunOrders run_orders);
  /// Fails like CoordinatorTransport::open_control().
  Status open_control();
  void open_page();
  /// Replaces the link to the broker, unless the run has the same kind of results.
  void open_mqtt(MqttResults results);

  CoordinatorTransport& transport() { return *transport_; }
  Operators& operators() { return *operators_; }
  ModelServer& models() { return *models_; }
  const OpenedPage* page() const { return page_.get(); }
  LoopParts loop_parts();
  void set_runs(std::vector<RunResult> runs);

  /// Makes the current loop end; see LoopParts::stop_ordered.
  void order_stop(bool ordered) { stop_ordered_ = ordered; }
  bool stop_ordered() const { return stop_ordered_; }

  struct Outcome {
    ExitCode code = ExitCode::Done;
    bool over = false;         ///< the run has come to its end
    std::string problem = {};  ///< why it could not be saved
  };
  /// Trains an open run until it ends or is stopped, and reports the end. Calls `on_ready` before
  /// the event loop begins. The run's agents stay until ModelServer::close_run().
  Outcome train(Run& run, const std::function<void()>& on_ready);
  /// Sends the last state to the broker and to open pages. `over`: the result is final.
  void close(bool over);

 private:
  void reload() const;

  CoordinatorOptions options_;
  CoordinatorConfig configured_, config_;
  Waker& waker_;
  const StopSignals& signals_;
  Instant started_;
  bool stop_ordered_ = false;
  WriteBudget budget_;
  DiskWrites disk_writes_;
  std::optional<NoCoreDumps> no_core_dumps_;  // none without a secret
  std::optional<OpenedFleet> fleet_;          // none without keys
  std::unique_ptr<CoordinatorTransport> transport_;
  std::optional<ModelServer> models_;
  std::optional<Operators> operators_;
  SharedRuns runs_;
  std::unique_ptr<OpenedPage> page_;
  std::optional<MqttResults> mqtt_results_;
  std::unique_ptr<MqttLink> mqtt_;
};

/// The entry of an open run in the list of runs; its figures are those of the event loop.
RunResult entry_of(const Run& run);

/// The command `run`: trains `run`, which read_run() has read, and ends.
ExitCode run_once(Run& run, Waker& waker, const StopSignals& signals);

/// The command `serve`: takes one job after another from `signet start`, until a signal ends it.
ExitCode serve(const CoordinatorOptions& options, const CoordinatorConfig& config, Waker& waker,
               const StopSignals& signals);

}  // namespace signet
