#include "coordinator/app/event_loop.hpp"

#include <algorithm>
#include <utility>

#include "coordinator/control/words.hpp"
#include "coordinator/daemon/log_note.hpp"
#include "coordinator/daemon/memory_allowance.hpp"
#include "core/base/digest.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/process/process.hpp"
#include "core/wire/codec.hpp"

namespace signet {

namespace {

// A board may put off its decision for hours, and heartbeats are no part of the run.
constexpr Duration kDownloadMax = std::chrono::minutes(10);

}  // namespace

EventLoop::EventLoop(Service& service, RunSource& source, const StopSignals& signals)
    : service_(service),
      source_(source),
      signals_(signals),
      life_(service.connections(), service.models().deployments(), service.options().serve,
            steady_now()),
      view_(life_, service.operators().fleet(), service.options().serve, service.started()),
      port_(service.transport(), service.operators().fleet(), service.connections(),
            service.models(), service.upkeep(),
            [this](const CoordinatorEvent& event) { dispatch(event); }) {
  const auto complete = [this](StatusAnswer& status) { complete_status(status); };
  service.operators().set_handlers({[&source](const RunOrder& order) { return source.obey(order); },
                                    [this](const CoordinatorEvent& event) { dispatch(event); },
                                    complete});
  if (service.feed() != nullptr) service.feed()->complete_status_by(complete);
}

Status EventLoop::run(std::unique_ptr<LongStart> start) {
  life_.tick(steady_now());
  advance();
  start.reset();
  if (code_ == ExitCode::Done) manager_.ready();
  guard_.begin();
  while (ports_ && (life_.task() || (signals_.received() == 0 && source_.idle()))) turn();
  end_download();
  return ports_;
}

void EventLoop::turn() {
  wait();
  look_for_sleep();
  look_at_signals();
  if (working_) worker_->complete();
  advance();
  port_.receive();
  if (training_) training_->turn();
  const Instant now = steady_now();
  look_at_connections(now);
  service_.models().close_reviews(now);
  service_.upkeep().turn(now, life_.task().has_value());
  life_.tick(now);
  advance();
  follow_download(now);
  if (!training_ || training_->due() != Instant::min()) {
    service_.operators().answer_question(training_ ? static_cast<RunView&>(*training_) : view_);
    advance();
    service_.operators().enrol_board();
    notify(now);  // It saves its lines first, because a board does not repeat a saved alarm.
    std::ignore = service_.models().save_reports(now);
  }
  guard_memory(now);
  sleep_.keep_awake(life_.needs_machine_awake());
  show_page(now);
  report_status(now);
  if (training_ && training_->is_over()) end_training();
}

void EventLoop::wait() {
  if (training_) training_->tidy();
  const Instant now = steady_now();
  const Instant due =
      std::min({now + MemoryGuard::kEvery, manager_.due(), training_ ? training_->due() : kNever});
  service_.transport().wait(service_.waker(), std::max(due, now) - now);
  service_.waker().drain();
}

/// The steady clock stands still while the machine sleeps. If the calendar is set forward instead,
/// a run waits for its far boards for some minutes at most.
void EventLoop::look_for_sleep() {
  const std::int64_t now = unix_time();
  const Duration passed = std::chrono::seconds(now - std::exchange(turned_at_, now));
  if (passed <= Lifecycle::kTickMax) return;
  life_.wake(steady_now(), passed);
  service_.upkeep().wake(steady_now());
}

void EventLoop::look_at_signals() {
  if (signals_.received() != 0) life_.shut_down();
  if (!signals_.take_reload()) return;
  manager_.reloading(steady_now());
  service_.reload();
  manager_.ready();
}

/// A run waits for the boards that are connected when its opening ends.
void EventLoop::look_at_connections(Instant now) {
  const Duration every =
      life_.phase() == Lifecycle::Phase::Opening ? MemoryGuard::kEvery : std::chrono::seconds(2);
  if (training_ || now < looked_at_ + every) return;
  looked_at_ = now;
  port_.look_for_closed_connections();
}

void EventLoop::dispatch(const CoordinatorEvent& event) {
  const bool is_for_run = life_.receive(steady_now(), event);
  service_.models().note(event);
  service_.upkeep().note(event);
  if (is_for_run) training_->step(event);
  advance();
}

void EventLoop::work_off(Worker::Task task) {
  if (!worker_) worker_.emplace(service_.waker());
  working_ = true;
  worker_->post([this, task = std::move(task)]() -> Worker::Completion {
    return [this, completion = task()] {
      working_ = false;
      guard_.begin();
      completion();
    };
  });
}

void EventLoop::opened(std::uint64_t number, Run& run) {
  run_ = &run;
  code_ = ExitCode::Done;
  StatusAnswer starting;
  starting.id = entry_of(run).id;
  starting.job = run.job.name;
  starting.rounds = run.job.stop.rounds;
  starting.agents_wanted = run.job.round.agents;
  starting.quorum = run.job.round.quorum;
  view_.set_starting(std::move(starting));
  port_.look_for_closed_connections();
  life_.opened(number, run.job, run.test_sizes, run.machine.get());
}

/// The boards need another job for a new model, so the run begins again.
void EventLoop::train_new_model() {
  log_info("the run trains a new model: {}", run_->machine->misfit_of_start());
  const Status saved = drop_origin(run_->folder);
  saved ? life_.reopen() : life_.ended(false, saved.error().message);
  advance();
}

void EventLoop::end_training() {
  if (!run_->machine->misfit_of_start().empty()) return train_new_model();
  const StoredEnding::How how = training_->results().ending().how;
  code_ = training_->exit_code();
  const bool over = code_ != ExitCode::State &&
                    (how == StoredEnding::How::Done || how == StoredEnding::How::Failed);
  if (training_->summary()) code_ = report_end(*run_, *training_, service_.transport().traffic());
  counted_run_ = to_hex(run_->machine->status(Instant{}).run.value);
  if (over && how == StoredEnding::How::Done && training_->rounds_since_start() > 0)
    download_ = {life_.task()->number, training_->traffic_count(), steady_now() + kDownloadMax};
  life_.ended(over, training_->problem());
  advance();
}

void EventLoop::follow_download(Instant now) {
  if (!download_ || life_.task()) return;
  auto undecided = service_.models().undecided_board(download_->undecided, now);
  if (!undecided || now >= download_->until) return end_download();
  download_->undecided = *std::move(undecided);
}

void EventLoop::end_download() {
  const auto download = std::exchange(download_, std::nullopt);
  if (!download) return;
  const BoardTraffic traffic = download->count.of_board(service_.transport().traffic());
  if (auto saved = source_.save_traffic(download->number, traffic); !saved)
    log_warning("the saved traffic of the run lacks the download of its model: {}",
                saved.error().message);
}

void EventLoop::guard_memory(Instant now) {
  // Loading test data may take any amount of memory.
  if (!ports_ || working_ || !guard_.due(now)) return;
  const Enrolment* fleet = service_.operators().fleet();
  const std::size_t enrolled = fleet == nullptr ? 0 : fleet->names().size();
  const std::uint64_t allowance =
      training_ ? training_->memory_allowance(enrolled)
                : memory_allowance(0, std::max(enrolled, view_.boards_expected()));
  ports_ = guard_.check(now, allowance, service_.transport(), [this] {
    if (training_) training_->clear_progress();
  });
}

void EventLoop::notify(Instant now) {
  Notifier* notifier = service_.notifier();
  if (notifier == nullptr) return;
  notifier->turn(now, [this, now] {
    StatusAnswer status = (training_ ? static_cast<RunView&>(*training_) : view_).status(now);
    complete_status(status);
    return std::move(status.jobs);
  });
}

void EventLoop::show_page(Instant now) {
  if (OpenedPage* page = service_.page()) page->serve(now);
  PageFeed* feed = service_.feed();
  // Without `serve`, the page keeps the last state of the run.
  if (feed == nullptr || (!life_.task() && !service_.options().serve)) return;
  if (std::exchange(shown_phase_, life_.phase()) != life_.phase()) feed->expire();
  if (training_) return training_->show_page();
  if (feed->wanted())
    feed->show_idle(view_.status(now),
                    all_agents([&](std::string_view after) { return view_.agents(after, now); }),
                    service_.operators().fleet() != nullptr, now);
}

void EventLoop::report_status(Instant now) {
  manager_.alive(now);
  if (manager_.listens(now))
    manager_.say(now, training_ ? training_->status_line() : view_.status_line(now));
  if (signals_.received() != 0 || life_.phase() == Lifecycle::Phase::Finishing)
    manager_.extend(now);
}

void EventLoop::complete_status(StatusAnswer& status) const {
  if (const auto left = life_.wait_left(); left && !status.waiting.empty())
    status.waiting += "; the wait ends in " + time_text(seconds(*left));
  // Boards fetch the model of a run after its figures were saved.
  if (!training_ && !counted_run_.empty() && status.run == counted_run_) {
    const Traffic traffic = service_.transport().traffic();
    status.bytes_up = traffic.received;
    status.bytes_down = traffic.sent;
    if (download_) status.traffic = download_->count.of_board(traffic);
  }
  service_.operators().add_fleet(status, steady_now());
}

// --- actions --------------------------------------------------------------------------------

void EventLoop::advance() {
  while (ports_) {
    const auto action = life_.next();
    if (!action) return;
    std::visit([this](const auto& one) { perform(one); }, *action);
  }
}

void EventLoop::perform(const Note& note) {
  if (training_) training_->clear_progress();
  log_note(note);
}

void EventLoop::reconnect_agents(std::size_t dimension) {
  counted_run_.clear();
  ports_ = service_.transport().reconnect_agents(frame_max(dimension));
}

void EventLoop::perform(const OpenRun& action) {
  end_download();
  was_sized_ = false;
  source_.open(action);
}

void EventLoop::perform(const BeginSizing& /*action*/) {
  was_sized_ = true;
  const std::set<std::string>& names = life_.sizing()->awaited().names();
  log_info(
      "job '{}' needs the boards' data to set the model's input and output sizes; waiting for {}{}",
      run_->job.name, counted(life_.sizing()->missing(), "agent"),
      names.empty() ? " (round.agents)"
                    : " at least, and for " + names_text({names.begin(), names.end()}));
  if (service_.feed() != nullptr) service_.feed()->begin_run(0, steady_now());
  reconnect_agents(0);
}

void EventLoop::perform(const CompleteRun& action) {
  run_->job = action.job;
  run_->gathered_classes = action.classes;
  run_->marks = action.marks;
  work_off([this]() -> Worker::Completion {
    auto failed = prepare_run(*run_);
    if (!failed) failed = open_run(*run_);
    return [this, failed] {
      if (!failed) return life_.completed(*run_->machine);
      code_ = failed->code;
      life_.fail(failed->error);
    };
  });
}

void EventLoop::perform(const BeginTraining& action) {
  BoardWait wait = action.wait;
  wait.usual_samples =
      service_.models().deployments().usual_samples(run_->job.name, run_->settings);
  if (const Enrolment* fleet = service_.operators().fleet())
    for (const auto& [name, member] : run_->machine->roster().members())
      if (!fleet->names().contains(name)) wait.revoked.insert(name);
  run_->machine->await_boards(std::move(wait), steady_now());
  const Traffic sizing = was_sized_ ? service_.transport().traffic() : Traffic();
  if (action.reconnects) reconnect_agents(run_->network->dimension());
  if (!ports_) return;
  source_.training_begins();
  auto training = service_.open_training(*run_);
  if (!training) {
    code_ = fail({ExitCode::State, training.error()});
    return life_.ended(false, training.error().message);
  }
  training_ = *std::move(training);
  training_->begin(sizing);
  guard_.begin();
}

void EventLoop::perform(const TellRun& action) {
  if (training_) std::visit([this](const auto& event) { training_->step(event); }, action.event);
}

void EventLoop::perform(const SaveFailure& action) {
  source_.save_failure(action);
  if (code_ == ExitCode::Done) code_ = ExitCode::Configuration;
}

void EventLoop::perform(const ReleaseRun& /*action*/) {
  training_.reset();
  run_ = nullptr;
  source_.release();
  view_.set_starting(std::nullopt);
  return_freed_memory();
  keep_freed_memory();
  guard_.begin();
}

void EventLoop::perform(const OfferModel& action) {
  const Status offered = source_.offer(action.number);
  const std::string problem =
      offered ? "" : "its model was not offered: " + offered.error().message;
  if (!offered) log_error("run {}: {}", action.number, problem);
  life_.offered(problem);
}

void EventLoop::perform(const RunClosed& action) {
  service_.models().close_run();
  port_.look_for_closed_connections();
  source_.closed(action);
  // An operator who has started the next run gets that answer later.
  if (!life_.has_order()) service_.operators().answer_waiting(order_done());
}

}  // namespace signet
