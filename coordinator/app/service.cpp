#include "coordinator/app/service.hpp"

#include <filesystem>
#include <functional>
#include <utility>

#include "coordinator/config/config_keys.hpp"
#include "coordinator/daemon/calendar.hpp"
#include "coordinator/daemon/training.hpp"
#include "coordinator/results/result_store.hpp"
#include "coordinator/runs/saved_runs.hpp"
#include "core/model/spec.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/log.hpp"
#include "core/platform/net/control_sockets.hpp"
#include "core/platform/net/socket_owner.hpp"
#include "core/platform/process/process.hpp"
#include "core/wire/codec.hpp"

namespace signet {

namespace {

void warn_of_plain_network(const CoordinatorConfig& config) {
  if (config.encryption == config::EncryptionMode::Off)
    return log_warning(
        "encryption is off: any machine that reaches {} can take part in training and read the "
        "traffic; turn encryption off only in a trusted network",
        config.listen);
  log_info("traffic is not encrypted, because {} only admits this user", config.listen);
}

/// Logs the refusal too, once a minute at most.
std::function<std::vector<Bytes>()> refusal_of_strangers() {
  return [next_log = Instant::min()]() mutable {
    const std::string why =
        "without keys, the coordinator admits only agents of its own user; set "
        "encryption = \"on\" in its configuration, and let the agent join with a token from "
        "`signet token`";
    if (steady_now() >= next_log) {
      next_log = steady_now() + std::chrono::minutes(1);
      log_warning("a connection was refused: {}", why);
    }
    // This reason ends an agent whatever its state.
    return encode(Refuse{RefusalReason::NameMismatch, why, {}});
  };
}

CoordinatorConfig with_state(CoordinatorConfig config, std::string state) {
  config.state = std::move(state);
  return config;
}

}  // namespace

RunResult entry_of(const Run& run) {
  const std::string state = state_path(run.config, run.job);
  RunResult entry{id_of_run(state), run.job.name};
  entry.time = unix_time();
  entry.state_file = std::filesystem::absolute(state).lexically_normal();
  if (run.continued != 0) entry.continued = std::to_string(run.continued);
  entry.settings = canonical_text(run.job);
  return entry;
}

Service::Service(CoordinatorOptions options, const CoordinatorConfig& config, std::string state,
                 Waker& waker)
    : options_(std::move(options)),
      configured_(config),
      config_(with_state(config, std::move(state))),
      waker_(waker),
      started_(steady_now()),
      budget_(write_limit(config_, lies_on_card(config_.state)), started_) {
  for (const std::string& guard : missing_guards()) log_warning("{}", guard);
  if (!DiskWrites::are_counted())
    log_warning(
        "the daily limit on disk writes (writes_gb_per_day) has no effect, because this kernel "
        "does not count them (CONFIG_TASK_IO_ACCOUNTING); do not keep the state file on an SD "
        "card");
}

std::optional<Failure> Service::open_ports(std::size_t dimension) {
  CoordinatorTransport::Options options{config_.listen, frame_max(dimension)};
  const bool checks_users =
      config_.encryption == config::EncryptionMode::Auto && !encrypts(config_);
  if (checks_users && tells_socket_owners()) {
    options.refuse_stranger = refusal_of_strangers();
  } else if (config_.encryption != config::EncryptionMode::Off) {
    if (checks_users)
      log_info("agents need keys, because this system does not tell who owns a connection");
    no_core_dumps_.emplace();
    auto fleet = open_fleet(fleet_path(config_, {}));
    if (!fleet) return Failure{ExitCode::State, fleet.error()};
    fleet_.emplace(std::move(*fleet));
    options.encryption = std::move(fleet_->encryption);
  }
  auto transport = CoordinatorTransport::open(options);
  if (!transport) return Failure{ExitCode::Network, transport.error()};
  transport_ = std::move(*transport);
  Registrar* registrar = fleet_ ? fleet_->registrar.get() : nullptr;
  models_.emplace(*transport_, registrar != nullptr ? &registrar->fleet() : nullptr, connections_);
  upkeep_.emplace(*transport_, connections_, *models_, steady_now());
  operators_.emplace(*transport_, registrar, *models_, *upkeep_);
  if (!fleet_) warn_of_plain_network(config_);
  return std::nullopt;
}

Status Service::open_control() {
  const std::string path = control_path(config_, {});
  remove_dead_sockets(folder_of(path), ".signet" + std::string(kControlSuffix));
  if (auto opened = transport_->open_control(path); !opened) return opened;
  log_info("the control socket is {}", path);
  return {};
}

void Service::open_page() {
  page_ = signet::open_page(config_, fleet_path(config_, {}), waker_);
  if (!page_) return;
  operators_->set_page_links([this] { return page_->links(); });
  page_->feed->set_models(
      [this] { return operators_->models("", kAgentsMax, steady_now()).boards; });
  page_->feed->set_alarms([this] { return models_->alarm_sources(steady_now()); });
  page_->feed->set_upgrades([this] { return upkeep_->upgrades(); });
  const auto addresses = operators_->addresses_for_boards();
  page_->feed->set_address(addresses.empty() ? transport_->agent_endpoint() : addresses.front());
}

void Service::open_notifier() {
  if (config_.notify.empty()) return;
  notifier_ = std::make_unique<Notifier>(config_.notify, folder());
  operators().set_notices(notifier_->notices());
  models().watch_alarms(
      [this](const NewAlarm& alarm) { notifier_->notices().add_alarm(steady_now(), alarm); });
}

void Service::open_mqtt(MqttResults results) {
  if (!page_ || mqtt_) return;
  mqtt_ = signet::open_mqtt(options_, config_, results, *page_->feed, no_core_dumps_);
}

void Service::set_runs(std::vector<RunResult> runs) {
  runs_ = std::make_shared<const std::vector<RunResult>>(std::move(runs));
  operators_->set_runs(runs_);
  if (page_) page_->feed->set_runs(runs_);
}

/// Applies changed settings of the file if that is possible while the coordinator runs, and logs
/// the others. An invalid file changes nothing.
void Service::reload() const {
  const auto config = read_config(options_);
  if (!config) {
    log_error_lines(config.error().message);
    return log_error("the configuration was not reloaded");
  }
  for (const auto& key : coordinator_keys().changed(configured_, *config))
    log_warning("{}: changed; restart to apply", key);
  if (auto set = set_log_level(config->log_level); !set) log_error("{}", set.error().message);
  log_info("the configuration was reloaded: log level {}", config->log_level);
}

Result<std::unique_ptr<Training>> Service::open_training(Run& run) {
  log_info("job '{}': {} parameters, {} rounds, using {} CPU instructions; agents may join at {}",
           run.job.name, run.network->dimension(), run.job.stop.rounds, best_kernels().name,
           transport_->agent_endpoint());
  if (page_) page_->show_rounds(*run.store);
  const bool is_evaluated = run.evaluator || run.job.evaluate.holdout;
  const bool classifies = has_accuracy(run.job.model.loss);
  open_mqtt({.has_accuracy = is_evaluated && classifies, .has_loss = is_evaluated && !classifies});
  auto saved = recover_results(*run.store);
  if (!saved) return saved.error();
  if (saved->ending && !exists(saved->ending->model)) saved->ending->model.clear();
  const RunId id = run.machine->status(steady_now()).run;
  models_->open_run(id);
  Training::Parts parts{*transport_,
                        connections_,
                        operators_->fleet(),
                        waker_,
                        feed(),
                        started_,
                        options_.serve,
                        *run.machine,
                        *run.store,
                        ProgressDisplay(options_.progress),
                        ModelFile(std::filesystem::absolute(export_path(run.config, run.job)),
                                  run.job, id, exports_onnx(run.config)),
                        budget_,
                        disk_writes_,
                        std::move(run.evaluator),
                        id_of_run(state_path(run.config, run.job)),
                        models_->deployments().history(run.job.name).reference.classes};
  return std::make_unique<Training>(run.job, std::move(parts), *std::move(saved));
}

void Service::close(bool over) {
  if (notifier_) notifier_->close();
  if (models_) std::ignore = models_->save_reports(steady_now(), true);
  if (upkeep_) std::ignore = upkeep_->save(steady_now(), true);
  if (mqtt_) mqtt_->close(over);
  if (page_ && over) page_->wait_for_viewers();
}

}  // namespace signet
