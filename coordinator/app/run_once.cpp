// The command `run`.
#include <utility>

#include "coordinator/app/service.hpp"
#include "coordinator/daemon/idle_daemon.hpp"
#include "coordinator/runs/run_offer.hpp"
#include "core/base/error.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/log.hpp"
#include "core/wire/codec.hpp"

namespace signet {

namespace {

std::optional<std::string> obey_in_run(Service& service, const RunOrder& order) {
  if (!std::holds_alternative<StopRun>(order))
    return order_failed({ErrorKind::Denied,
                         "this coordinator was started with `run`, so it trains only one job; to "
                         "start more jobs or deploy models, use `signet-coordinator serve`"});
  log_info(
      "stopping the run on request; to continue the run, start the coordinator with the same "
      "command as before");
  service.order_stop(true);
  return std::nullopt;
}

/// If the control socket cannot be opened, the run continues without answering questions.
void open_for_operators(Service& service, const Run& run) {
  if (auto opened = service.open_control(); !opened)
    log_warning("the control socket is not available: {}", opened.error().message);
  service.open_page();
  service.set_runs({entry_of(run)});
}

void list_earlier_runs(Service& service, const Run& run) {
  RunResult own = entry_of(run);
  auto runs = list_runs(service.folder(), WhichRuns::SetAside, own.id);
  if (!runs) return log_warning("cannot list earlier runs: {}", runs.error().message);
  runs->push_back(std::move(own));
  service.set_runs(std::move(*runs));
}

/// Completes the job from the boards' data, and opens the run. Returns an exit code if it does not.
std::optional<ExitCode> open_with_sizes(Service& service, Run& run) {
  IdleDaemon idle(service.loop_parts());
  log_info("agents may join at {}", service.transport().agent_endpoint());
  ServiceManager().ready();
  auto job = idle.gather_sizes(run.job, run.test_sizes, entry_of(run).id);
  if (idle.failure()) return fail({ExitCode::Network, *idle.failure()});
  if (!job) return ExitCode::Done;
  if (!*job)
    return fail({ExitCode::Configuration, with_prefix(run.options.job_file + ": ", job->error())});
  run.job = std::move(**job);
  std::optional<Failure> failed;
  idle.work_off([&, port = service.transport().update_port()] {
    failed = prepare_run(run);
    if (!failed) failed = open_run(run, port);
  });
  if (failed) return fail(*failed);
  idle.hand_over(*run.machine);
  if (auto opened = service.transport().reconnect_agents(frame_max(run.network->dimension()));
      !opened)
    return fail({ExitCode::Network, opened.error()});
  return std::nullopt;
}

/// Offers the model of a good run, and waits until its agents have fetched it.
void offer_model(Service& service, const Run& run) {
  auto saved = read_saved_run(state_path(run.config, run.job));
  if (saved && !is_good_run(saved->status)) return;
  auto offer = saved ? offer_of(*saved) : saved.error();
  const Status offered = offer ? service.models().offer(*std::move(offer)) : offer.error();
  if (!offered)
    return log_warning("cannot offer the model to the boards: {}", offered.error().message);
  service.models().close_run();
  LoopParts parts = service.loop_parts();
  parts.page = nullptr;  // It keeps the last state of the run.
  IdleDaemon idle(parts);
  idle.set_last_run(*std::move(saved));
  while (service.models().boards_fetch(steady_now()) && !parts.must_stop() && !idle.failure())
    idle.turn();
}

}  // namespace

ExitCode run_once(Run& run, Waker& waker, const StopSignals& signals) {
  std::optional<LongStart> start(std::in_place);
  if (const auto failed = prepare_run(run)) return fail(*failed);
  Service service(run.options, run.config, state_path(run.config, run.job), waker, signals);
  // The ports first: if they are in use, --fresh must not rename the existing run.
  if (const auto failed =
          service.open_ports(run.network ? run.network->dimension() : 0,
                             [&](const RunOrder& order) { return obey_in_run(service, order); }))
    return fail(*failed);
  std::optional<ExitCode> ended;
  if (run.network) {
    if (const auto failed = open_run(run, service.transport().update_port())) return fail(*failed);
    open_for_operators(service, run);
  } else {
    open_for_operators(service, run);
    start.reset();
    ended = open_with_sizes(service, run);
  }
  if (!ended) list_earlier_runs(service, run);
  const Service::Outcome outcome =
      ended ? Service::Outcome{*ended} : service.train(run, [&start] { start.reset(); });
  // After `signet stop`, the next command may open the state file at once.
  run.store.reset();
  if (outcome.over && service.models().boards_fetch(steady_now())) offer_model(service, run);
  service.models().close_run();
  service.operators().answer_waiting(order_done());
  service.close(outcome.over);
  return outcome.code;
}

}  // namespace signet
