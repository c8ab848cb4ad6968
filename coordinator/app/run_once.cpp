// The command `run`: the event loop with one run, whose files are in the working folder.
#include <utility>

#include "coordinator/app/event_loop.hpp"
#include "coordinator/runs/run_offer.hpp"
#include "core/job/open_sizes.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/log.hpp"

namespace signet {

namespace {

class SingleRun final : public RunSource {
 public:
  SingleRun(Service& service, Run& run, const StopSignals& signals)
      : service_(service), run_(run), loop_(service, *this, signals) {}

  ExitCode run(std::unique_ptr<LongStart> start) {
    loop_.life().start(0);
    const Status ports = loop_.run(std::move(start));
    service_.close(over_);
    return ports ? loop_.exit_code() : fail({ExitCode::Network, ports.error()});
  }

 private:
  void open(const OpenRun& /*action*/) override {
    service_.set_runs({entry_of(run_)});
    if (!run_.machine) log_info("agents may join at {}", service_.transport().agent_endpoint());
    loop_.opened(0, run_);
  }

  /// Opening the run may have set an earlier one aside.
  void training_begins() override {
    RunResult own = entry_of(run_);
    auto runs = list_runs(service_.folder(), WhichRuns::SetAside, own.id);
    if (!runs) return log_warning("cannot list earlier runs: {}", runs.error().message);
    runs->push_back(std::move(own));
    service_.set_runs(std::move(*runs));
  }

  /// Only errors about the sizes do not name their file.
  void save_failure(const SaveFailure& failure) override {
    log_error_lines((has_open_sizes(run_.job) ? run_.options.job_file + ": " : "") +
                    failure.error.message);
  }

  /// After `signet stop`, the next command may open the state file at once.
  void release() override { run_.store.reset(); }

  Status offer(std::uint64_t /*number*/) override {
    over_ = true;
    if (!service_.models().boards_fetch(steady_now())) return {};
    auto saved = read_saved_run(state_path(run_.config, run_.job), LockedBy::Reader);
    if (saved && !has_useful_model(saved->status)) return {};
    auto model = saved ? offer_of(*saved) : saved.error();
    if (!model) {
      log_warning("cannot offer the model to the boards: {}", model.error().message);
      return {};
    }
    service_.models().offer(std::move(model->offer));
    loop_.view().set_last_run(*std::move(saved));
    return {};
  }

  /// The same command continues the run, so nothing is saved.
  void save_unfinished(const std::vector<std::uint64_t>& /*numbers*/) override {}
  void closed(const RunClosed& /*action*/) override { loop_.life().shut_down(); }

  Status save_traffic(std::uint64_t /*number*/, const BoardTraffic& traffic) override {
    return signet::save_traffic(state_path(run_.config, run_.job), traffic);
  }

  std::optional<std::string> obey(const RunOrder& order) override {
    if (!std::holds_alternative<StopRun>(order))
      return order_failed({ErrorKind::Denied,
                           "this coordinator was started with `run`, so it trains only one job; to "
                           "start more jobs or deploy models, use `signet-coordinator serve`"});
    log_info(
        "stopping the run on request; to continue the run, start the coordinator with the same "
        "command as before");
    stopped_ = true;
    if (!loop_.life().task()) return order_done();
    loop_.life().stop();
    return std::nullopt;
  }

  /// The coordinator stays until its agents have fetched an offered model.
  bool idle() override {
    return !stopped_ && loop_.view().last_run() && service_.models().boards_fetch(steady_now());
  }

  Service& service_;
  Run& run_;
  bool over_ = false, stopped_ = false;
  EventLoop loop_;
};

}  // namespace

ExitCode run_once(Run& run, Waker& waker, const StopSignals& signals) {
  auto start = std::make_unique<LongStart>();
  if (const auto failed = prepare_run(run)) return fail(*failed);
  Service service(run.options, run.config, state_path(run.config, run.job), waker);
  // The ports first: if they are in use, --fresh must not rename the existing run.
  if (const auto failed = service.open_ports(run.network ? run.network->dimension() : 0))
    return fail(*failed);
  if (run.network)
    if (const auto failed = open_run(run)) return fail(*failed);
  // The run continues without answering questions.
  if (auto opened = service.open_control(); !opened)
    log_warning("the control socket is not available: {}", opened.error().message);
  service.open_page();
  return SingleRun(service, run, signals).run(std::move(start));
}

}  // namespace signet
