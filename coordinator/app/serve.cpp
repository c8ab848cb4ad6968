// The command `serve`.
#include <algorithm>
#include <utility>

#include "coordinator/app/served_models.hpp"
#include "coordinator/app/service.hpp"
#include "coordinator/daemon/idle_daemon.hpp"
#include "coordinator/runs/run_folders.hpp"
#include "core/base/error.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/log.hpp"
#include "core/platform/process/process.hpp"
#include "core/wire/codec.hpp"

namespace signet {

namespace {

constexpr Duration kRetryAfter = std::chrono::minutes(1);
constexpr Duration kReturnWaitMax = std::chrono::minutes(10);
constexpr Duration kLookForDeletedEvery = std::chrono::seconds(2);

std::string refusal(const std::string& why) {
  return order_failed({ErrorKind::Denied, why});
}

std::string run_name(std::uint64_t number) {
  return "run " + std::to_string(number);
}

/// Names the operator's test data in place of their copy.
Error with_original_path(Error error, const Run& run, const RunRequest& request) {
  if (request.data.value_or("").empty()) return error;
  return with_path_replaced(std::move(error), run.config.data_path, *request.data);
}

/// Opens and trains one run at a time, and keeps the list of runs.
class Server {
 public:
  Server(Service& service, const StopSignals& signals)
      : service_(service), signals_(signals), folders_(service.folder()) {}

  ExitCode run();

 private:
  /// A run that is to be opened, or is open.
  struct Task {
    std::uint64_t number = 0;  ///< 0: the upload, until it is accepted
    RunRequest request;
    bool ordered = true;  ///< an operator waits for the answer
  };

  std::optional<Failure> begin();
  void continue_active_run();
  void conduct();
  void wait_for_busy_boards(const Run& run);
  std::optional<Failure> open(Run& run);
  std::optional<Failure> complete(Run& run);
  void point_to(Run& run, const std::string& folder) const;
  void refuse(const Failure& failure);
  void finish(bool may_continue, const std::string& problem);

  /// Keeps the page from reading the run's state file, and thus from locking it.
  std::optional<RunArchive::Reservation> reserve(std::uint64_t number) const;
  void list(RunResult run);
  void show_saved(std::uint64_t number, bool has_problem = false);
  void show_last_run();
  void forget_deleted_runs();
  void delete_old_runs();

  std::optional<std::string> obey(const RunOrder& order);
  std::optional<std::string> carry_out(const BeginUpload& order);
  std::optional<std::string> carry_out(const UploadPart& order);
  std::optional<std::string> carry_out(const StartRun& order);
  std::optional<std::string> carry_out(const StopRun& order);
  std::optional<std::string> carry_out(const ResumeRun& order);
  std::optional<std::string> carry_out(const DeployRun& order);

  Service& service_;
  const StopSignals& signals_;
  RunFolders folders_;
  std::optional<IdleDaemon> idle_;
  std::vector<RunResult> runs_;
  std::vector<std::string> last_boards_;  // those of the last run
  std::optional<Task> task_;
  std::uint64_t uploads_ = 0, upload_ = 0;  // their count, and the current one or 0
  Instant retry_at_ = Instant::min();       // of the active run
  Instant next_look_{};
  std::optional<Failure> failure_;  // ends the process
};

ExitCode Server::run() {
  failure_ = begin();
  while (!failure_ && signals_.received() == 0) {
    if (!task_ && steady_now() >= retry_at_) continue_active_run();
    task_ ? conduct() : idle_->turn();
    if (!task_ && steady_now() >= next_look_) forget_deleted_runs();
    if (idle_->failure()) failure_ = Failure{ExitCode::Network, *idle_->failure()};
  }
  service_.close(false);
  return failure_ ? fail(*failure_) : ExitCode::Done;
}

std::optional<Failure> Server::begin() {
  const LongStart start;
  if (auto writable = check_writable(service_.config().state); !writable)
    return Failure{ExitCode::State, writable.error()};
  if (auto failed = service_.open_ports(0, [this](const RunOrder& order) { return obey(order); }))
    return failed;
  // This also keeps a second coordinator away from the runs.
  if (auto opened = service_.open_control(); !opened)
    return Failure{ExitCode::Network, opened.error()};
  if (auto cleared = folders_.clear_incoming(); !cleared)
    return Failure{ExitCode::State, cleared.error()};
  // For runs of a release that did not record them. The coordinator also starts on a full disk.
  if (auto reserved = folders_.reserve_numbers(); !reserved)
    log_warning("{}", reserved.error().message);
  if (auto loaded = service_.models().keep_in(service_.folder()); !loaded)
    return Failure{ExitCode::State, loaded.error()};
  auto runs = list_runs(service_.folder(), WhichRuns::All);
  if (!runs) return Failure{ExitCode::State, runs.error()};
  runs_ = std::move(*runs);
  service_.open_page();
  service_.set_runs(runs_);
  idle_.emplace(service_.loop_parts());
  // A timer may start a run before the boards have connected again.
  idle_->expect_back(service_.models().deployments().boards_heard_last());
  show_last_run();
  const auto& last = idle_->last_run();
  service_.open_mqtt({!last || last->result.score.accuracy || !last->result.score.loss,
                      last && last->result.score.loss.has_value()});
  log_info("ready to begin a run with `signet start JOB`; agents may join at {}",
           service_.transport().agent_endpoint());
  ServiceManager().ready();
  return std::nullopt;
}

void Server::continue_active_run() {
  retry_at_ = kNever;
  const auto number = folders_.active();
  if (number && *number == 0) return;
  auto request = number ? folders_.request(*number) : number.error();
  if (!request) {
    log_error("cannot resume the last run: {}", request.error().message);
    return idle_->set_problem(request.error().message);
  }
  task_ = Task{*number, std::move(*request), false};
}

void Server::point_to(Run& run, const std::string& folder) const {
  const RunRequest& request = task_->request;
  run.read_file = read_copies(folder, request);
  run.move_to(folder);
  if (request.data)
    run.config.data_path = request.data->empty() ? "" : folder + "/" + request.copy_of_data();
}

/// Checks the job and its files, and opens the run unless it has open sizes. Until then, a new job
/// changes nothing that operators see.
std::optional<Failure> Server::open(Run& run) {
  const bool is_new = task_->number == 0;
  run.options.job_file = task_->request.files.front();
  run.options.overrides = task_->request.overrides;
  run.config = service_.config();
  run.config.changed_job = ChangedJob::Refuse;
  point_to(run, is_new ? folders_.incoming() : folders_.folder(task_->number));
  std::optional<Failure> failed;
  std::uint64_t number = task_->number;
  idle_->work_off([&, port = service_.transport().update_port()] {
    failed = read_run(run);
    if (!failed) failed = prepare_run(run);
    if (failed) return;
    if (is_new) {
      const auto accepted = folders_.accept(task_->request);
      if (!accepted) {
        failed = Failure{ExitCode::State, accepted.error()};
        return;
      }
      number = *accepted;
      point_to(run, folders_.folder(number));
    }
    if (run.network) failed = open_run(run, port);
    if (failed || !task_->ordered) return;
    Status saved = folders_.save_request(number, task_->request);
    if (saved) saved = folders_.save_failure(number, "");
    if (saved && is_new) saved = folders_.reserve_numbers();
    if (saved) saved = folders_.set_active(number);
    if (!saved) failed = Failure{ExitCode::State, saved.error()};
  });
  if (!failed) {
    task_->number = number;
    return std::nullopt;
  }
  run.store.reset();
  if (is_new)
    if (auto gone = number == 0 ? folders_.clear_incoming() : folders_.remove(number); !gone)
      log_warning("{}", gone.error().message);
  failed->error = with_original_path(failed->error, run, task_->request);
  return failed;
}

/// Takes the open sizes from the boards. Leaves the run without a machine if it was stopped.
std::optional<Failure> Server::complete(Run& run) {
  if (service_.page() != nullptr) service_.page()->feed->begin_run(0, steady_now());
  auto job = idle_->gather_sizes(run.job, run.test_sizes, std::to_string(task_->number));
  if (!job) return std::nullopt;
  if (!*job) return Failure{ExitCode::Configuration, job->error()};
  run.job = std::move(**job);
  std::optional<Failure> failed;
  idle_->work_off([&, port = service_.transport().update_port()] {
    failed = prepare_run(run);
    if (!failed) failed = open_run(run, port);
  });
  if (failed) failed->error = with_original_path(failed->error, run, task_->request);
  return failed;
}

/// The agents of the last run take its model, end, and are started again. A run that follows at
/// once would begin without them.
void Server::wait_for_busy_boards(const Run& run) {
  if (!service_.models().boards_are_busy(steady_now())) return;
  StatusAnswer starting;
  starting.id = std::to_string(task_->number);
  starting.job = run.job.name;
  idle_->set_starting(std::move(starting));
  const Instant until = steady_now() + kReturnWaitMax;
  const LoopParts parts = service_.loop_parts();
  while (service_.models().boards_are_busy(steady_now()) && steady_now() < until &&
         !parts.must_stop() && !idle_->failure())
    idle_->turn();
  idle_->expect_back(last_boards_);
}

void Server::conduct() {
  const auto reserved = reserve(task_->number);
  std::optional<Run> run(std::in_place);
  if (task_->number != 0) {
    StatusAnswer starting;
    starting.id = std::to_string(task_->number);
    if (const auto listed = std::ranges::find(runs_, starting.id, &RunResult::id);
        listed != runs_.end())
      starting.job = listed->job;
    idle_->set_starting(std::move(starting));
  }
  if (const auto failed = open(*run)) return refuse(*failed);
  const std::uint64_t number = task_->number;
  log_info("{}: job '{}', in {}", run_name(number), run->job.name, run->folder);
  idle_->set_problem("");
  list(entry_of(*run));
  if (std::exchange(task_->ordered, false))
    service_.operators().answer_waiting(number_answer(number));
  wait_for_busy_boards(*run);
  if (const auto failed = run->machine ? std::nullopt : complete(*run)) {
    log_error_lines(failed->error.message);
    run.reset();
    if (auto saved = folders_.save_failure(number, failed->error.message); !saved)
      log_warning("{}", saved.error().message);
    return finish(false, "");
  }
  Service::Outcome outcome;
  last_boards_.clear();
  if (run->machine) {
    list(entry_of(*run));
    idle_->hand_over(*run->machine);
    // On a new connection, agents send their hello at once.
    const Status opened =
        service_.transport().reconnect_agents(frame_max(run->network->dimension()));
    if (!opened) {
      failure_ = Failure{ExitCode::Network, opened.error()};
      return;
    }
    outcome = service_.train(*run, [] {});
    last_boards_ = run->machine->last_boards(steady_now());
  }
  if (outcome.code == ExitCode::Network)
    failure_ = Failure{outcome.code,
                       {ErrorKind::Unavailable, "the coordinator could not reopen its ports"}};
  run.reset();
  return_freed_memory();
  keep_freed_memory();
  // Before the run stops being the active one, so that a crash does not lose the offer.
  if (const Status offered =
          outcome.over ? offer_if_good(folders_, number, service_.models()) : Status();
      !offered) {
    outcome = {ExitCode::State, false, "its model was not offered: " + offered.error().message};
    log_error("{}: {}", run_name(number), outcome.problem);
  }
  service_.models().close_run();
  finish(!outcome.over && !service_.stop_ordered(), outcome.problem);
  idle_->expect_back(last_boards_);
}

void Server::refuse(const Failure& failure) {
  const Task task = *std::exchange(task_, std::nullopt);
  idle_->set_starting(std::nullopt);
  if (task.ordered) {
    log_info("{} was refused: {}", task.number == 0 ? "a job" : run_name(task.number),
             failure.error.message);
    return service_.operators().answer_waiting(order_failed(failure.error));
  }
  log_error_lines(failure.error.message);
  task_ = task;
  finish(!service_.stop_ordered(), failure.error.message);
}

/// Ends the task. `may_continue`: its run stays the active one.
void Server::finish(bool may_continue, const std::string& problem) {
  const std::uint64_t number = task_->number;
  task_.reset();
  if (!may_continue)
    if (auto saved = folders_.set_active(0); !saved) log_error("{}", saved.error().message);
  const bool retries = may_continue && !problem.empty();
  retry_at_ = retries ? steady_now() + kRetryAfter : kNever;
  if (retries) log_warning("retrying {} in a minute", run_name(number));
  service_.order_stop(false);
  idle_->set_starting(std::nullopt);
  idle_->set_problem(retries ? problem : "");
  show_saved(number, !problem.empty());
  delete_old_runs();
  idle_->resume();
  service_.operators().answer_waiting(order_done());
}

std::optional<RunArchive::Reservation> Server::reserve(std::uint64_t number) const {
  const OpenedPage* page = service_.page();
  if (page == nullptr || page->server == nullptr) return std::nullopt;
  return std::optional<RunArchive::Reservation>(std::in_place, page->server->archive(),
                                                std::to_string(number));
}

void Server::list(RunResult run) {
  const auto listed = std::ranges::find(runs_, run.id, &RunResult::id);
  (listed == runs_.end() ? runs_.emplace_back() : *listed) = std::move(run);
  service_.set_runs(runs_);
}

void Server::show_saved(std::uint64_t number, bool has_problem) {
  auto saved = folders_.read(number);
  if (!saved) {
    log_warning("{} cannot be read: {}", run_name(number), saved.error().message);
    saved = SavedRun{};
    saved->status.id = std::to_string(number);
    saved->status.state = "failed";
    saved->status.ended = "its files cannot be read";
    saved->result = with_figures({saved->status.id}, saved->status, {});
    saved->result.state = "unreadable";
  }
  // The state file could not record that this coordinator has closed the run.
  if (has_problem && saved->status.state == "killed") {
    saved->status.state = saved->result.state = "stopped";
    saved->status.ended = saved->result.ended = "the run cannot continue";
  }
  list(saved->result);
  idle_->set_last_run(std::move(*saved));
}

/// Shows the numbered run that was trained last, with its rounds.
void Server::show_last_run() {
  std::uint64_t last = 0;
  std::int64_t time = 0;
  for (const RunResult& run : runs_)
    if (const std::uint64_t number = folders_.number_of(run); number != 0 && run.time >= time) {
      last = number;
      time = run.time;
    }
  const auto reserved = reserve(last);
  last == 0 ? idle_->set_last_run(std::nullopt) : show_saved(last);
  if (service_.page() == nullptr) return;
  service_.page()->feed->begin_run(0, steady_now());
  if (const std::string state = folders_.state_file(last); last != 0 && !state.empty())
    if (const auto store = open_saved_run(state)) service_.page()->show_rounds(**store);
}

void Server::forget_deleted_runs() {
  next_look_ = steady_now() + kLookForDeletedEvery;
  service_.models().drop_missing_files();
  const auto is_gone = [this](const RunResult& run) {
    return run.state_file.empty() ? folders_.number_of(run) == 0 && run.state != "unreadable"
                                  : !exists(run.state_file);
  };
  if (std::erase_if(runs_, is_gone) == 0) return;
  service_.set_runs(runs_);
  if (idle_->last_run() && is_gone(idle_->last_run()->result)) show_last_run();
}

void Server::delete_old_runs() {
  const auto old =
      runs_to_delete(runs_, folders_, service_.config().keep_runs, service_.models().deployments());
  for (const std::uint64_t number : old) {
    log_info("deleting {}, because of keep_runs", run_name(number));
    if (auto gone = folders_.remove(number); !gone) log_warning("{}", gone.error().message);
  }
  if (!old.empty()) forget_deleted_runs();
}

std::optional<std::string> Server::obey(const RunOrder& order) {
  if (const auto* deploy = std::get_if<DeployRun>(&order)) return carry_out(*deploy);
  if (task_ && task_->ordered)
    return busy_answer("another run is still starting; check its progress with `signet status`");
  if (task_ && !std::holds_alternative<StopRun>(order))
    return busy_answer(
        run_name(task_->number) +
        " is in progress, and only one run is possible at a time; wait for it to end, "
        "or stop it with `signet stop`");
  return std::visit([this](const auto& one) { return carry_out(one); }, order);
}

std::optional<std::string> Server::carry_out(const BeginUpload& /*order*/) {
  upload_ = 0;
  if (auto cleared = folders_.clear_incoming(); !cleared) return order_failed(cleared.error());
  upload_ = ++uploads_;
  return number_answer(upload_);
}

constexpr const char* kOtherUpload = "another `signet start` is in progress; try again";

std::optional<std::string> Server::carry_out(const UploadPart& order) {
  if (upload_ == 0 || order.upload != upload_) return busy_answer(kOtherUpload);
  const Status received = folders_.receive(order);
  if (received) return order_done();
  upload_ = 0;
  // The disk may be full.
  if (auto cleared = folders_.clear_incoming(); !cleared)
    log_warning("{}", cleared.error().message);
  return order_failed(received.error());
}

std::optional<std::string> Server::carry_out(const StartRun& order) {
  if (upload_ == 0 || order.upload != upload_) return busy_answer(kOtherUpload);
  upload_ = 0;
  task_ = Task{0, order.request};
  return std::nullopt;
}

std::optional<std::string> Server::carry_out(const StopRun& /*order*/) {
  if (!task_ && retry_at_ == kNever)
    return refusal("no run is in progress; `signet runs` lists the earlier ones");
  // First, so that the run is not continued if the coordinator is killed meanwhile.
  if (auto saved = folders_.set_active(0); !saved) return order_failed(saved.error());
  if (task_) {
    log_info("stopping {} on request", run_name(task_->number));
    service_.order_stop(true);
    return std::nullopt;
  }
  retry_at_ = kNever;
  idle_->set_problem("");
  return order_done();
}

std::optional<std::string> Server::carry_out(const ResumeRun& order) {
  const auto& last = idle_->last_run();
  const std::uint64_t number =
      order.number != 0 || !last ? order.number : folders_.number_of(last->result);
  if (number == 0) return refusal("there is no run to resume; begin one with `signet start JOB`");
  auto request = folders_.request(number);
  if (!request) return order_failed(request.error());
  const auto listed = std::ranges::find(runs_, std::to_string(number), &RunResult::id);
  if (listed != runs_.end()) {
    const std::string done = std::to_string(listed->round);
    if (order.rounds && std::cmp_less_equal(*order.rounds, listed->round))
      return refusal("--rounds: " + run_name(number) + " has done " + done +
                     " rounds; give a larger total");
    if (!order.rounds && listed->state == "done")
      return refusal(run_name(number) + " is over (" + listed->ended +
                     "); to train it further, set --rounds to more than " + done);
  }
  if (order.rounds) request->overrides.rounds = order.rounds;
  task_ = Task{number, std::move(*request)};
  return std::nullopt;
}

std::optional<std::string> Server::carry_out(const DeployRun& order) {
  if (task_ && task_->number == order.number && order.number != 0)
    return refusal(run_name(order.number) + " is in progress; wait for it to end, or stop it");
  const auto reserved = reserve(order.number);
  const Status offered = deploy(folders_, order, service_.models());
  return offered ? order_done() : order_failed(offered.error());
}

}  // namespace

ExitCode serve(const CoordinatorOptions& options, const CoordinatorConfig& config, Waker& waker,
               const StopSignals& signals) {
  const std::string folder = config.state.empty() ? "" : folder_of(config.state) + "/";
  Service service(options, config, folder + "serve.signet", waker, signals);
  return Server(service, signals).run();
}

}  // namespace signet
