// The command `serve`.
#include <algorithm>
#include <utility>

#include "coordinator/app/served_models.hpp"
#include "coordinator/app/served_runs.hpp"
#include "coordinator/runs/run_folders.hpp"
#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/log.hpp"

namespace signet {

namespace {

constexpr Duration kLookAtFoldersEvery = std::chrono::seconds(2);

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

/// Takes runs from operators, and keeps each in a numbered folder.
class Server final : public RunSource {
 public:
  Server(Service& service, const RunFolders& folders, std::vector<RunResult> runs,
         const StopSignals& signals)
      : service_(service),
        folders_(folders),
        loop_(service, *this, signals),
        runs_(service, loop_, folders, std::move(runs)) {}

  ExitCode run(std::unique_ptr<LongStart> start);

 private:
  void restore_unfinished();
  void show_unreadable(const Error& error);
  void point_to(const std::string& folder);
  std::optional<Failure> open_files(const OpenRun& action, std::uint64_t& number);
  void opened(const OpenRun& action, std::uint64_t number);
  void not_opened(const OpenRun& action, std::uint64_t number, const Error& error);
  void save_no_faults(const SaveFailure& end);

  void open(const OpenRun& action) override;
  void training_begins() override { runs_.list(entry_of(*run_)); }
  void save_failure(const SaveFailure& failure) override;
  void release() override { run_.reset(); }
  Status offer(std::uint64_t number) override {
    return judge_run(folders_, number, service_.models());
  }
  void save_unfinished(const std::vector<std::uint64_t>& numbers) override;
  void closed(const RunClosed& action) override;
  Status save_traffic(std::uint64_t number, const BoardTraffic& traffic) override;
  std::optional<std::string> obey(const RunOrder& order) override;
  bool idle() override;

  std::string busy();
  std::optional<std::string> carry_out(const BeginUpload& order);
  std::optional<std::string> carry_out(const UploadPart& order);
  std::optional<std::string> carry_out(const StartRun& order);
  std::optional<std::string> carry_out(const StopRun& order);
  std::optional<std::string> carry_out(const ResumeRun& order);
  std::optional<std::string> carry_out(const DeployRun& order);
  std::optional<std::string> carry_out(const ForgetBoard& order);
  std::optional<std::string> carry_out(const RetireJob& order);

  Service& service_;
  const RunFolders& folders_;
  std::optional<Run> run_;
  RunRequest request_, ordered_request_;       // of run_, and of the last order
  std::optional<std::int64_t> ordered_age_s_;  // see StartRun
  std::unique_ptr<RunArchive::Reservation> reserved_;
  std::uint64_t uploads_ = 0, upload_ = 0;  // their count, and the current one or 0
  EarlierRuns earlier_;                     // for the worker, while a new run opens
  std::string waiting_job_;                 // of the current upload
  Instant next_look_{};
  EventLoop loop_;  // after run_, which its threads use
  ServedRuns runs_;
};

ExitCode Server::run(std::unique_ptr<LongStart> start) {
  // A timer may start a run before the boards have connected again.
  for (const std::string& board : service_.models().deployments().boards_heard_last())
    service_.connections().expect(steady_now(), board);
  for (const auto& [name, board] : service_.models().deployments().record().boards)
    if (board.is_far) service_.connections().expect_far(name);
  service_.connections().wake(steady_now());
  restore_unfinished();
  runs_.show_last_run();
  // Jobs of any kind may follow each other.
  service_.open_mqtt({.has_accuracy = true, .has_loss = true});
  log_info("ready to begin a run with `signet start JOB`; agents may join at {}",
           service_.transport().agent_endpoint());
  const Status ports = loop_.run(std::move(start));
  service_.close(false);
  return ports ? ExitCode::Done : fail({ExitCode::Network, ports.error()});
}

void Server::restore_unfinished() {
  const auto numbers = folders_.unfinished();
  if (!numbers) return show_unreadable(numbers.error());
  for (const std::uint64_t number : *numbers) {
    const RunResult* listed = runs_.find(number);
    loop_.life().restore({number, listed != nullptr ? listed->job : ""});
    if (listed != nullptr && number != numbers->front()) runs_.show_saved(number);
  }
}

void Server::show_unreadable(const Error& error) {
  log_error("cannot resume the last run: {}", error.message);
  loop_.view().set_problem(error.message);
}

bool Server::idle() {
  reserved_.reset();
  if (steady_now() < next_look_) return true;
  next_look_ = steady_now() + kLookAtFoldersEvery;
  runs_.forget_deleted_runs();
  runs_.read_unlocked_runs();
  return true;
}

// --- actions --------------------------------------------------------------------------------

/// Until it is opened, a new job changes nothing that operators see.
void Server::open(const OpenRun& action) {
  auto request =
      action.ordered ? Result<RunRequest>(ordered_request_) : folders_.request(action.number);
  if (!request) {
    show_unreadable(request.error());
    return loop_.life().refused();
  }
  request_ = *std::move(request);
  reserved_.reset();
  reserved_ = runs_.reserve(action.number);
  if (action.number != 0) {
    StatusAnswer starting;
    starting.id = std::to_string(action.number);
    if (const RunResult* listed = runs_.find(action.number)) starting.job = listed->job;
    loop_.view().set_starting(std::move(starting));
  }
  if (action.number == 0) earlier_ = earlier_runs(runs_.all(), service_.models());
  Run& run = run_.emplace();
  run.options.job_file = request_.files.front();
  run.options.overrides = request_.overrides;
  run.config = service_.config();
  run.config.changed_job = ChangedJob::Refuse;
  loop_.work_off([this, action]() -> Worker::Completion {
    std::uint64_t number = action.number;
    const auto failed = open_files(action, number);
    return [this, action, number, failed] {
      failed ? not_opened(action, number, with_original_path(failed->error, *run_, request_))
             : opened(action, number);
    };
  });
}

void Server::point_to(const std::string& folder) {
  run_->read_file = read_copies(folder, request_);
  run_->move_to(folder);
  if (request_.data)
    run_->config.data_path = request_.data->empty() ? "" : folder + "/" + request_.copy_of_data();
}

/// Runs on the worker's thread. Sets the `number` of a new run.
std::optional<Failure> Server::open_files(const OpenRun& action, std::uint64_t& number) {
  const bool is_new = number == 0;
  point_to(is_new ? folders_.incoming() : folders_.folder(number));
  if (auto planned = is_new ? plan_origin(request_, earlier_, folders_) : Status(); !planned)
    return Failure{ExitCode::State, planned.error()};
  if (auto failed = read_run(*run_)) return failed;
  if (auto failed = prepare_run(*run_)) return failed;
  if (is_new) {
    const auto accepted = folders_.accept(request_);
    if (!accepted) return Failure{ExitCode::State, accepted.error()};
    number = *accepted;
    point_to(folders_.folder(number));
  }
  run_->settings = settings_digest(folders_, number);
  if (auto failed = run_->network ? open_run(*run_) : std::nullopt; failed || !action.ordered)
    return failed;
  std::vector<std::uint64_t> unfinished = action.others;
  unfinished.insert(unfinished.begin(), number);
  Status saved = folders_.save_request(number, request_);
  if (saved) saved = folders_.save_failure(number, "");
  if (saved) saved = folders_.save_no_faults(number, "");
  if (saved && is_new) saved = folders_.reserve_numbers();
  if (saved) saved = folders_.set_unfinished(unfinished);
  if (saved) return std::nullopt;
  return Failure{ExitCode::State, saved.error()};
}

void Server::opened(const OpenRun& action, std::uint64_t number) {
  log_info("{}: job '{}', in {}", run_name(number), run_->job.name, run_->folder);
  loop_.view().set_problem("");
  runs_.list(entry_of(*run_));
  if (action.ordered) {
    // A run that is resumed has no standing until it ends again, unless its model is on offer.
    const Standing before =
        service_.models().deployments().history(run_->job.name).standing_of(number);
    if (before != Standing::None && !was_offered(before))
      service_.models().note(run_->job.name, RunDeleted{number});
    service_.models().note_start(run_->job.name, ordered_age_s_);
    service_.operators().answer_waiting(number_answer(number));
  }
  loop_.opened(number, *run_);
}

void Server::not_opened(const OpenRun& action, std::uint64_t number, const Error& error) {
  run_->store.reset();
  if (!action.ordered) {
    log_error_lines(error.message);
    return loop_.life().ended(false, error.message);
  }
  if (action.number == 0)
    if (auto gone = number == 0 ? folders_.clear_incoming() : folders_.remove(number); !gone)
      log_warning("{}", gone.error().message);
  log_info("{} was refused: {}", action.number == 0 ? "a job" : run_name(number), error.message);
  service_.operators().answer_waiting(order_failed(error));
  loop_.life().refused();
}

void Server::save_failure(const SaveFailure& failure) {
  if (failure.awaits_faults) return save_no_faults(failure);
  const std::string why = with_original_path(failure.error, *run_, request_).message;
  log_error_lines(run_name(failure.number) + " has failed: " + why);
  note_failure(folders_, failure, run_->job, service_.models());
  Status saved = folders_.save_failure(failure.number, why);
  if (saved && failure.lacks_faults) saved = folders_.save_no_faults(failure.number, why);
  if (!saved) log_warning("{}", saved.error().message);
}

void Server::save_no_faults(const SaveFailure& end) {
  log_info("{} is done without a model: {}", run_name(end.number), end.error.message);
  note_failure(folders_, end, run_->job, service_.models());
  if (auto saved = folders_.save_no_faults(end.number, end.error.message); !saved)
    log_warning("{}", saved.error().message);
}

void Server::save_unfinished(const std::vector<std::uint64_t>& numbers) {
  if (auto saved = folders_.set_unfinished(numbers); !saved) log_error("{}", saved.error().message);
}

void Server::closed(const RunClosed& action) {
  if (action.retries) log_warning("retrying {} in a minute", run_name(action.number));
  loop_.view().set_problem(action.retries ? action.problem : "");
  runs_.show_saved(action.number, !action.problem.empty());
  reserved_.reset();
  runs_.delete_old_runs();
}

Status Server::save_traffic(std::uint64_t number, const BoardTraffic& traffic) {
  const std::string state_file = folders_.state_file(number);
  if (state_file.empty()) return {};  // The run was deleted.
  const auto reserved = runs_.reserve(number);
  Status saved = signet::save_traffic(state_file, traffic);
  if (saved) runs_.refresh(number);
  return saved;
}

// --- orders ---------------------------------------------------------------------------------

std::optional<std::string> Server::obey(const RunOrder& order) {
  return std::visit([this](const auto& one) { return carry_out(one); }, order);
}

std::string Server::busy() {
  const Lifecycle& life = loop_.life();
  if (!life.task()) return busy_answer("the coordinator is stopping");
  if (life.has_order())
    return busy_answer("another run is still starting; check its progress with `signet status`");
  return busy_answer(run_name(life.task()->number) +
                     " is in progress, and only one run is possible at a time; wait for it to end, "
                     "or stop it with `signet stop`");
}

std::optional<std::string> Server::carry_out(const BeginUpload& order) {
  if (!loop_.life().accepts(order.waiting_job)) return busy();
  upload_ = 0;
  if (auto cleared = folders_.clear_incoming(); !cleared) return order_failed(cleared.error());
  upload_ = ++uploads_;
  waiting_job_ = order.waiting_job;
  return number_answer(upload_);
}

constexpr const char* kOtherUpload = "another `signet start` is in progress; try again";

std::optional<std::string> Server::carry_out(const UploadPart& order) {
  if (!loop_.life().accepts(waiting_job_)) return busy();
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
  if (!loop_.life().accepts(waiting_job_)) return busy();
  if (upload_ == 0 || order.upload != upload_) return busy_answer(kOtherUpload);
  upload_ = 0;
  ordered_request_ = order.request;
  ordered_age_s_ = order.overdue_after_s;
  loop_.life().start(0);
  return std::nullopt;
}

std::optional<std::string> Server::carry_out(const StopRun& /*order*/) {
  Lifecycle& life = loop_.life();
  if (life.has_order()) return busy();
  const auto task = life.task();
  if (!task && !life.retries())
    return refusal("no run is in progress; `signet runs` lists the earlier ones");
  if (task) log_info("stopping {} on request", run_name(task->number));
  life.stop();
  loop_.view().set_problem("");
  return task ? std::nullopt : std::optional(order_done());
}

std::optional<std::string> Server::carry_out(const ResumeRun& order) {
  if (!loop_.life().accepts("")) return busy();
  const auto& last = loop_.view().last_run();
  const std::uint64_t number =
      order.number != 0 || !last ? order.number : folders_.number_of(last->result);
  if (number == 0) return refusal("there is no run to resume; begin one with `signet start JOB`");
  auto request = folders_.request(number);
  if (!request) return order_failed(request.error());
  if (const RunResult* listed = runs_.find(number)) {
    const std::string done = std::to_string(listed->round);
    if (order.rounds && std::cmp_less_equal(*order.rounds, listed->round))
      return refusal("--rounds: " + run_name(number) + " has done " + done +
                     " rounds; give a larger total");
    if (!order.rounds && listed->state == RunStatus::Done)
      return refusal(run_name(number) + " is over (" + listed->ended +
                     "); to train it further, set --rounds to more than " + done);
  }
  if (order.rounds) request->overrides.rounds = order.rounds;
  ordered_request_ = *std::move(request);
  ordered_age_s_.reset();
  loop_.life().start(number);
  return std::nullopt;
}

std::optional<std::string> Server::carry_out(const DeployRun& order) {
  if (const auto& task = loop_.life().task();
      task && task->number == order.number && order.number != 0)
    return refusal(run_name(order.number) + " is in progress; wait for it to end, or stop it");
  const auto reserved = runs_.reserve(order.number);
  const Status offered = deploy(folders_, order, service_.models());
  return offered ? order_done() : order_failed(offered.error());
}

std::optional<std::string> Server::carry_out(const ForgetBoard& order) {
  const auto& task = loop_.life().task();
  const bool affects_run = task && (order.job.empty() || order.job == task->job);
  auto forgotten = service_.models().forget(order);
  // A new board belongs to no job yet, but the open run may wait for it.
  const bool is_in_run = affects_run && loop_.life().has_member(order.name);
  if (!forgotten && forgotten.error().kind == ErrorKind::Missing && is_in_run)
    forgotten = Forgotten();
  if (!forgotten) return order_failed(forgotten.error());
  log_info("board {} is no longer awaited by {}", order.name,
           order.job.empty() ? "any job" : order.job);
  if (affects_run) loop_.dispatch(BoardReleased{order.name});
  return forgotten_answer(*forgotten);
}

std::optional<std::string> Server::carry_out(const RetireJob& order) {
  if (loop_.life().has_order()) return busy();
  const bool has_runs =
      !order.job.empty() && std::ranges::count(runs_.all(), order.job, &RunResult::job) > 0;
  if (!has_runs && !service_.models().deployments().has_heard_of(order.job))
    return refusal("there is no job " + quoted_text(order.job) +
                   "; `signet status` has the names of the jobs");
  if (loop_.life().has_run_of(order.job))
    return refusal("a run of " + quoted_text(order.job) +
                   " is in progress; wait for it to end, or stop it with `signet stop`");
  if (auto retired = service_.models().retire(order.job); !retired)
    return order_failed(retired.error());
  log_info("job '{}' is retired", order.job);
  return order_done();
}

std::optional<Failure> open_service(Service& service, const RunFolders& folders) {
  if (auto writable = check_writable(service.config().state); !writable)
    return Failure{ExitCode::State, writable.error()};
  if (auto failed = service.open_ports(0)) return failed;
  // This also keeps a second coordinator away from the runs.
  if (auto opened = service.open_control(); !opened)
    return Failure{ExitCode::Network, opened.error()};
  if (auto cleared = folders.clear_incoming(); !cleared)
    return Failure{ExitCode::State, cleared.error()};
  // For runs of a release that did not record them. The coordinator also starts on a full disk.
  if (auto reserved = folders.reserve_numbers(); !reserved)
    log_warning("{}", reserved.error().message);
  if (auto loaded = service.models().keep_in(service.folder()); !loaded)
    return Failure{ExitCode::State, loaded.error()};
  if (auto loaded = service.upkeep().keep_in(service.folder(), steady_now()); !loaded)
    return Failure{ExitCode::State, loaded.error()};
  return std::nullopt;
}

}  // namespace

ExitCode serve(const CoordinatorOptions& options, const CoordinatorConfig& config, Waker& waker,
               const StopSignals& signals) {
  auto start = std::make_unique<LongStart>();
  const std::string folder = config.state.empty() ? "" : folder_of(config.state) + "/";
  Service service(options, config, folder + "serve.signet", waker);
  const RunFolders folders(service.folder());
  if (const auto failed = open_service(service, folders)) return fail(*failed);
  auto runs = list_runs(service.folder(), WhichRuns::All);
  if (!runs) return fail({ExitCode::State, runs.error()});
  service.open_page();
  service.open_notifier();
  return Server(service, folders, *std::move(runs), signals).run(std::move(start));
}

}  // namespace signet
