#include <cstdio>
#include <filesystem>
#include <string>
#include <utility>

#include "coordinator/app/open_mqtt.hpp"
#include "coordinator/app/open_page.hpp"
#include "coordinator/app/run.hpp"
#include "coordinator/config/announcement.hpp"
#include "coordinator/config/config_keys.hpp"
#include "coordinator/daemon/daemon.hpp"
#include "core/job/job_card.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/files/disk_use.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"
#include "core/platform/net/control_sockets.hpp"
#include "core/platform/process/out_of_memory.hpp"
#include "core/platform/process/process.hpp"
#include "core/platform/process/restarts.hpp"

namespace signet {

namespace {

/// Needs read access to the fleet's key, which the coordinator's user and root have.
ExitCode announce(const AnnounceOptions& options) {
  const auto config = read_config(options.machine);
  if (!config) return fail(ExitCode::Configuration, config.error());
  const std::string fleet = config->fleet.empty() ? "signet.fleet" : config->fleet;
  const auto keys = read_key_file(fleet_key_path(fleet));
  if (!keys) {
    fail(ExitCode::Configuration, keys.error());
    return fail(ExitCode::Configuration,
                {keys.error().kind,
                 "name the fleet's file with --fleet; a coordinator makes it, "
                 "and its keys, at its first start with keys"});
  }
  const auto text = announcement(*config, keys->public_key);
  if (!text) return fail(ExitCode::Configuration, text.error());
  return print_out(*text) ? ExitCode::Done : ExitCode::Other;
}

void warn_of_plain_network(const CoordinatorConfig& config) {
  if (config.encryption == config::EncryptionMode::Off)
    return log_warning(
        "encryption is off: any machine that reaches {} can vote and read the traffic; use it "
        "where you trust "
        "every machine",
        config.listen);
  log_info("not encrypted: {} is open to this machine alone", config.listen);
}

/// If it fails, the run continues without answering questions.
void open_control(Run& run) {
  const std::string path = control_path(run.config, run.job);
  remove_dead_sockets(folder_of(path), ".signet" + std::string(kControlSuffix));
  if (auto opened = run.transport->open_control(path); !opened)
    return log_warning("signet status and agents cannot ask: {}", opened.error().message);
  log_info("signet status and agents may ask at {}", path);
}

/// Applies changed settings of the file if that is possible while the coordinator runs, and logs
/// the others. An invalid file changes nothing.
void reload(const Run& run) {
  const auto config = read_config(run.options);
  if (!config) {
    log_error_lines(config.error().message);
    return log_error("the configuration was not reloaded");
  }
  for (const auto& key : coordinator_keys().changed(run.config, *config))
    log_warning("{}: changed; restart to apply", key);
  if (auto set = set_log_level(config->log_level); !set) log_error("{}", set.error().message);
  log_info("the configuration was reloaded: log level {}", config->log_level);
}

WriteBudget budget_of(const Run& run) {
  if (!DiskWrites::are_counted())
    log_warning(
        "writes_gb_per_day has no effect, because this kernel does not count disk writes "
        "(CONFIG_TASK_IO_ACCOUNTING); do not keep the state file on an SD card");
  const bool on_card = lies_on_card(state_path(run.config, run.job));
  return {write_limit(run.config, on_card), steady_now()};
}

ExitCode serve(Run& run, std::optional<LongStart>& start, Waker& waker,
               const StopSignals& signals) {
  open_control(run);
  log_info("job '{}': {} parameters, {} rounds, kernels {}; agents may join at {}", run.job.name,
           run.network->dimension(), run.job.stop.rounds, best_kernels().name,
           run.transport->agent_endpoint());
  if (!run.fleet) warn_of_plain_network(run.config);

  const auto page = open_page(run.config, fleet_path(run.config, run.job), *run.store,
                              run.network->dimension(), waker);
  const auto mqtt = open_mqtt(run, page ? page->feed.get() : nullptr);
  ProgressDisplay progress(run.options.progress);
  ModelCard card = model_card(run.job);
  card.scales_on_boards = run.job.normalise == Normalise::Board;
  card.shared_layers_only = has_local_layers(run.job.model) || card.scales_on_boards;
  const ModelFile model_file(
      std::filesystem::absolute(export_path(run.config, run.job)),
      {run.machine->status(steady_now()).run, std::move(card), exports_onnx(run.config)});
  CoordinatorDaemon daemon(
      run.job,
      {*run.machine, *run.transport, *run.store, waker, signals, progress, model_file,
       budget_of(run), std::move(run.evaluator), run.fleet ? run.fleet->registrar.get() : nullptr,
       page ? page->feed.get() : nullptr, page ? page->links : std::vector<std::string>()});
  daemon.on_reload([&run] { reload(run); });
  start.reset();
  const ExitCode code = daemon.run();
  if (!daemon.summary()) return code;
  const ExitCode reported = report_end(run, daemon, code);
  if (mqtt) mqtt->close(!daemon.summary()->stopped);
  if (page && !daemon.summary()->stopped) page->wait_for_viewers();
  return reported;
}

ExitCode run_service(Run& run) {
  Waker waker;
  ServiceManager service;
  const StopSignals signals(waker, service.present() ? Hangup::Reloads : Hangup::Ends);
  const Restarts restarts(Restarts::folder(), steady_now());
  ExitCode code = ExitCode::Done;
  if (wait_out(restarts, service, waker, signals)) {
    std::optional<LongStart> start(std::in_place);
    auto failed = prepare_run(run);
    if (!failed) failed = open_run(run);
    code = failed ? *failed : serve(run, start, waker, signals);
  }
  service.stopping();
  // A run that ended is a success, however short it was: the next one must not be delayed.
  if (signals.received() != 0 || code == ExitCode::Done) restarts.forget();
  return code;
}

ExitCode check(Run& run) {
  if (const auto failed = prepare_run(run)) return *failed;
  std::printf("job and configuration are valid: '%s', %zu parameters, state file %s\n",
              run.job.name.c_str(), run.network->dimension(),
              state_path(run.config, run.job).c_str());
  return ExitCode::Done;
}

ExitCode run_coordinator(const CoordinatorOptions& options) {
  Run run;
  run.options = options;
  if (const auto failed = read_run(run)) return *failed;
  return options.check ? check(run) : run_service(run);
}

}  // namespace

}  // namespace signet

int main(int argc, char** argv) {
  signet::exit_when_out_of_memory(static_cast<int>(signet::ExitCode::Data));
  signet::keep_freed_memory();
  signet::raise_descriptor_limit();
  const auto parsed = signet::parse_coordinator_options({argv + 1, argv + argc});
  if (const auto* now = std::get_if<signet::ExitNow>(&parsed))
    return signet::print_and_end(now->text, static_cast<int>(now->code));
  if (const auto* announce = std::get_if<signet::AnnounceOptions>(&parsed))
    return static_cast<int>(signet::announce(*announce));
  return static_cast<int>(signet::run_coordinator(std::get<signet::CoordinatorOptions>(parsed)));
}
