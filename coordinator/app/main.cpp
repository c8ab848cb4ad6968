#include <cstdio>
#include <functional>
#include <string>
#include <utility>

#include "coordinator/app/service.hpp"
#include "coordinator/config/announcement.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/log.hpp"
#include "core/platform/process/converters.hpp"
#include "core/platform/process/out_of_memory.hpp"
#include "core/platform/process/process.hpp"
#include "core/platform/process/restarts.hpp"

namespace signet {

namespace {

/// Needs read access to the fleet's key, which the coordinator's user and root have.
ExitCode announce(const AnnounceOptions& options) {
  const auto config = read_config(options.machine);
  if (!config) return fail({ExitCode::Configuration, config.error()});
  const std::string fleet = config->fleet.empty() ? "signet.fleet" : config->fleet;
  const auto keys = read_key_file(fleet_key_path(fleet));
  if (!keys) {
    fail({ExitCode::Configuration, keys.error()});
    return fail({ExitCode::Configuration,
                 {keys.error().kind,
                  "give the fleet file with --fleet; this file is created the first time the "
                  "coordinator starts with encryption"}});
  }
  const auto text = announcement(*config, keys->public_key);
  if (!text) return fail({ExitCode::Configuration, text.error()});
  return print_out(*text) ? ExitCode::Done : ExitCode::Other;
}

ExitCode run_service(const std::function<ExitCode(Waker&, const StopSignals&)>& command) {
  Waker waker;
  ServiceManager service;
  const StopSignals signals(waker, service.present() ? Hangup::Reloads : Hangup::Ends);
  const Restarts restarts(Restarts::folder(), steady_now());
  const ExitCode code =
      wait_out(restarts, service, waker, signals) ? command(waker, signals) : ExitCode::Done;
  service.stopping();
  // A run that ended is a success, however short it was: the next one must not be delayed.
  if (signals.received() != 0 || code == ExitCode::Done) restarts.forget();
  return code;
}

ExitCode check(Run& run) {
  if (const auto failed = prepare_run(run)) return fail(*failed);
  if (const auto failed = check_saved_run(run)) return fail(*failed);
  const std::string size = run.network ? std::to_string(run.network->dimension()) + " parameters"
                                       : "sizes from the boards' data";
  std::printf("job and configuration are valid: '%s', %s, state file %s\n", run.job.name.c_str(),
              size.c_str(), state_path(run.config, run.job).c_str());
  return ExitCode::Done;
}

ExitCode run_coordinator(const CoordinatorOptions& options) {
  const auto config = read_config(options);
  if (!config) return fail({ExitCode::Configuration, config.error()});
  if (auto set = set_log_level(config->log_level); !set)
    return fail({ExitCode::Configuration, set.error()});
  if (options.serve && options.check)
    return print_out("the configuration is valid\n") ? ExitCode::Done : ExitCode::Other;
  if (options.serve)
    return run_service([&](Waker& waker, const StopSignals& signals) {
      return serve(options, *config, waker, signals);
    });
  Run run;
  run.options = options;
  run.config = *config;
  if (const auto failed = read_run(run)) return fail(*failed);
  if (options.check) return check(run);
  return run_service(
      [&run](Waker& waker, const StopSignals& signals) { return run_once(run, waker, signals); });
}

}  // namespace

}  // namespace signet

int main(int argc, char** argv) {
  signet::exit_when_out_of_memory(static_cast<int>(signet::ExitCode::Data));
  signet::use_converters_of_archive();
  signet::keep_freed_memory();
  signet::raise_descriptor_limit();
  const auto parsed = signet::parse_coordinator_options({argv + 1, argv + argc});
  if (const auto* now = std::get_if<signet::ExitNow>(&parsed))
    return signet::print_and_end(now->text, static_cast<int>(now->code));
  if (const auto* announce = std::get_if<signet::AnnounceOptions>(&parsed))
    return static_cast<int>(signet::announce(*announce));
  return static_cast<int>(signet::run_coordinator(std::get<signet::CoordinatorOptions>(parsed)));
}
