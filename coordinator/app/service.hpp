#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "coordinator/app/open_fleet.hpp"
#include "coordinator/app/open_mqtt.hpp"
#include "coordinator/app/open_page.hpp"
#include "coordinator/app/run.hpp"
#include "coordinator/daemon/notifier.hpp"
#include "coordinator/daemon/training.hpp"
#include "coordinator/store/write_budget.hpp"
#include "core/platform/files/disk_use.hpp"
#include "core/platform/process/signals.hpp"

namespace signet {

/// The parts of a coordinator that outlast a run: fleet, ports, control socket, page and broker.
class Service {
 public:
  /// `state` replaces `config.state`; the paths of the fleet and the control socket follow from it.
  Service(CoordinatorOptions options, const CoordinatorConfig& config, std::string state,
          Waker& waker);

  const CoordinatorOptions& options() const { return options_; }
  const CoordinatorConfig& config() const { return config_; }
  std::string folder() const { return folder_of(config_.state); }

  /// Opens the fleet and the ports, for a model of `dimension`. Call it before all other functions.
  std::optional<Failure> open_ports(std::size_t dimension);
  /// Fails like CoordinatorTransport::open_control().
  Status open_control();
  void open_page();
  /// Does nothing without the key `notify`.
  void open_notifier();
  /// Does nothing if the link to the broker is open, because a new one would make all entities
  /// unavailable for a moment.
  void open_mqtt(MqttResults results);

  CoordinatorTransport& transport() { return *transport_; }
  Operators& operators() { return *operators_; }
  ModelServer& models() { return *models_; }
  UpkeepServer& upkeep() { return *upkeep_; }
  Notifier* notifier() const { return notifier_.get(); }
  OpenedPage* page() const { return page_.get(); }
  PageFeed* feed() const { return page_ ? page_->feed.get() : nullptr; }
  Connections& connections() { return connections_; }
  Waker& waker() { return waker_; }
  Instant started() const { return started_; }
  void set_runs(std::vector<RunResult> runs);

  /// Prepares the training of an open run, whose agents stay until ModelServer::close_run(). Fails
  /// like recover_results().
  Result<std::unique_ptr<Training>> open_training(Run& run);
  void reload() const;
  /// Sends the last state to the broker and to open pages. `over`: the result is final.
  void close(bool over);

 private:
  CoordinatorOptions options_;
  CoordinatorConfig configured_, config_;
  Waker& waker_;
  Instant started_;
  WriteBudget budget_;
  DiskWrites disk_writes_;
  std::optional<NoCoreDumps> no_core_dumps_;  // none without a secret
  std::optional<OpenedFleet> fleet_;          // none without keys
  std::unique_ptr<CoordinatorTransport> transport_;
  Connections connections_;
  std::unique_ptr<Notifier> notifier_;
  std::optional<ModelServer> models_;
  std::optional<UpkeepServer> upkeep_;
  std::optional<Operators> operators_;
  SharedRuns runs_;
  std::unique_ptr<OpenedPage> page_;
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
