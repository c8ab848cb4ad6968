// The phases of a run, and the order of runs.
#include "coordinator/lifecycle/lifecycle.hpp"

#include <algorithm>
#include <bit>
#include <utility>

#include "coordinator/round/admission/release_check.hpp"
#include "coordinator/round/round_machine.hpp"
#include "core/job/open_sizes.hpp"
#include "core/wire/codec.hpp"

namespace signet {

namespace {

// A board may adapt the model of the last run for minutes.
constexpr Duration kReturnWaitMax = std::chrono::minutes(10);

bool is_idle_heartbeat(const PeerMessage& message) {
  const auto* heartbeat = std::get_if<Heartbeat>(&message.message);
  return heartbeat != nullptr && heartbeat->activity == Activity::Waiting;
}

}  // namespace

std::optional<LifecycleAction> Lifecycle::next() {
  if (actions_.empty()) return std::nullopt;
  LifecycleAction action = std::move(actions_.front());
  actions_.pop_front();
  return action;
}

void Lifecycle::tick(Instant now) {
  const Duration passed = now - std::exchange(now_, now);
  for (PeerId& peer : connections_.take_dead(now)) add(HangUp{std::move(peer)});
  if (phase_ == Phase::Idle) return open_next();
  if (phase_ == Phase::Training && machine_->finished()) phase_ = Phase::Finishing;
  if (sizing_) step_sizing(TimePassed{}, "");
  if (job_) pass_time(passed);
  if (phase_ == Phase::Opening && job_) leave_opening();
}

// --- agents ---------------------------------------------------------------------------------

bool Lifecycle::receive(Instant now, const CoordinatorEvent& event) {
  const bool trains = phase_ == Phase::Training && !machine_->finished();
  const auto* message = std::get_if<PeerMessage>(&event);
  Connections::Entry* sender = nullptr;
  if (message != nullptr) {
    if (const auto* hello = std::get_if<Hello>(&message->message))
      has_far_boards_ = has_far_boards_ || hello->far;
    // As in a run, an agent without a key waits until the holder of its name is silent.
    sender = connections_.note(now, *message, sizing_ ? job_->round.heartbeat * 5 / 2 : Duration());
    for (const PeerId& peer : connections_.take_displaced()) send(peer, hello_needed());
    // No run needs to hear of a board that has declined it, and an answer would cost bytes.
    if (is_idle_heartbeat(*message) &&
        (sender != nullptr ? sender->second.stays_out
                           : !job_ && connections_.note_second_board(now, *message)))
      return false;
  } else if (const auto* gone = std::get_if<PeerGone>(&event)) {
    connections_.close(gone->peer);
    sender = connections_.sender(gone->peer, "");
  } else if (const auto* garbage = std::get_if<PeerGarbage>(&event)) {
    sender = connections_.sender(garbage->peer, "");
  } else if (const auto* revoked = std::get_if<AgentRevoked>(&event)) {
    connections_.forget(revoked->name);
    invited_.erase(revoked->name);
  } else if (const auto* renamed = std::get_if<AgentRenamed>(&event)) {
    connections_.rename(renamed->from, renamed->to);
    if (invited_.erase(renamed->from) > 0) invited_.insert(renamed->to);
    // Its offers of models depend on the name.
    if (const Connection* one = connections_.find(renamed->to);
        one != nullptr && one->is_open(now) && !trains)
      send(one->peer, hello_needed());
  }
  if (trains) return true;
  if (sizing_) {
    step_sizing(event, sender != nullptr ? sender->first : "");
  } else if (message != nullptr) {
    answer_without_run(*message, sender != nullptr ? &sender->second : nullptr);
  }
  return false;
}

/// The heartbeats of idle agents get no answer.
void Lifecycle::answer_without_run(const PeerMessage& message, Connection* sender) {
  if (const auto* hello = std::get_if<Hello>(&message.message))
    return answer_idle_hello(message, *hello, sender);
  const bool is_idle = sender != nullptr && sender->idle && is_idle_heartbeat(message);
  if (!is_idle && !std::holds_alternative<Goodbye>(message.message))
    send(message.peer, hello_needed());
}

void Lifecycle::answer_idle_hello(const PeerMessage& message, const Hello& hello,
                                  Connection* sender) {
  if (sender != nullptr) sender->idle = true;
  auto refusal = refusal_of_release(hello, message.name.empty() ? hello.name : message.name);
  if (!refusal) return send(message.peer, no_run());
  if (std::has_single_bit(++too_old_)) add(Note{NoteLevel::Warning, refusal->text});
  refusal->serving = serving_;
  send(message.peer, *refusal);
}

/// Tells the agents that still have the job, or have declined it, that it is gone.
void Lifecycle::dismiss_agents() {
  for (const auto& [name, one] : connections_.by_name())
    if (one.is_open(now_) && !one.idle)
      send(one.peer, sizing_ && sizing_->has_declined(name) ? no_run() : hello_needed());
  sizing_.reset();
}

void Lifecycle::send(const PeerId& peer, const Message& message) {
  add(SendTo{peer, encode(message)});
}

// --- orders ---------------------------------------------------------------------------------

bool Lifecycle::accepts(const std::string& waiting_job) const {
  if (!task_) return !shuts_down_;
  const bool stands_still = (lacks_boards() && waited_ >= job_->round.silence) ||
                            (is_stalled() && stalled_ >= job_->round.silence);
  return !waiting_job.empty() && waiting_job != task_->job && !is_interrupted() && stands_still &&
         std::ranges::count(unfinished_, waiting_job, &Task::job) == 0;
}

bool Lifecycle::has_run_of(const std::string& job) const {
  return (task_ && task_->job == job) || std::ranges::count(unfinished_, job, &Task::job) > 0;
}

void Lifecycle::start(std::uint64_t number) {
  if (!task_) return open({number}, true);
  successor_ = number;
  interrupt(Interruption::GivesWay);
}

void Lifecycle::stop() {
  // First, so that the run is not continued if the coordinator is killed meanwhile.
  add(SaveUnfinished{postponed()});
  if (task_) return interrupt(Interruption::Stopped);
  if (std::exchange(retry_at_, kNever) != kNever) unfinished_.pop_front();
}

void Lifecycle::shut_down() {
  if (!std::exchange(shuts_down_, true) && task_) interrupt(Interruption::None);
}

/// While the caller works on the run, the interruption takes effect with its answer.
void Lifecycle::interrupt(Interruption why) {
  interruption_ = std::max(interruption_, why);
  if (why == Interruption::GivesWay)
    add(Note{NoteLevel::Info,
             "run " + std::to_string(task_->number) +
                 " lacks boards, so it gives way to another job, and reopens afterwards"});
  if (sizing_) return ended(false, "");
  if (phase_ == Phase::Training) add(TellRun{StopRequested{}});
}

std::vector<std::uint64_t> Lifecycle::postponed() const {
  std::vector<std::uint64_t> numbers;
  for (std::size_t i = retries() ? 1 : 0; i < unfinished_.size(); ++i)
    numbers.push_back(unfinished_[i].number);
  return numbers;
}

// --- phases ---------------------------------------------------------------------------------

void Lifecycle::open_next() {
  if (shuts_down_) return;
  if (const auto number = std::exchange(successor_, std::nullopt)) return open({*number}, true);
  if (unfinished_.empty() || (retries() && now_ < retry_at_)) return;
  retry_at_ = kNever;
  Task task = std::move(unfinished_.front());
  unfinished_.pop_front();
  open(std::move(task), false);
}

void Lifecycle::open(Task task, bool ordered) {
  OpenRun action{task.number, ordered, postponed()};
  std::erase(action.others, task.number);
  phase_ = Phase::Opening;
  task_ = std::move(task);
  ordered_ = ordered;
  add(std::move(action));
}

void Lifecycle::refused() {
  add(ReleaseRun{});
  become_idle();
}

void Lifecycle::opened(std::uint64_t number, Job job, DataSizes test, const RoundMachine* machine) {
  // An ordered run replaces one that cannot be saved.
  if (std::exchange(retry_at_, kNever) != kNever) unfinished_.pop_front();
  std::erase_if(unfinished_, [number](const Task& task) { return task.number == number; });
  ordered_ = false;
  task_->number = number;
  task_->job = job.name;
  job_ = std::move(job);
  test_ = std::move(test);
  machine_ = machine;
  waited_ = {};
  leave_opening();
}

/// The agents of the last run first take its model, and may end and be started again. The roll-out
/// limits the wait for an installation.
void Lifecycle::leave_opening() {
  const bool is_patient = !has_begun() && waited_ < kReturnWaitMax;
  const auto is_awaited = [&](const auto& entry) {
    return now_ < entry.second.upgrades_until || (is_patient && entry.second.is_returning(now_));
  };
  if (!is_interrupted() && std::ranges::any_of(connections_.by_name(), is_awaited)) return;
  invited_ = board_wait().own;
  for (const auto& [name, connection] : connections_.by_name())
    if (connection.is_open(now_)) invited_.insert(name);
  look_for_far_boards();
  if (machine_ != nullptr) return begin_training(serving_);
  if (is_interrupted()) return ended(false, "");
  phase_ = Phase::Sizing;
  connections_.drop_all(now_);
  sizing_.emplace(connections_, *job_, test_, board_wait(), now_);
  begin_wait();
  add(BeginSizing{});
}

void Lifecycle::step_sizing(const CoordinatorEvent& event, const std::string& sender) {
  CoordinatorActions actions;
  sizing_->step(now_, event, sender, actions);
  for (CoordinatorAction& action : actions) {
    if (auto* to = std::get_if<SendTo>(&action)) add(std::move(*to));
    if (auto* note = std::get_if<Note>(&action)) add(std::move(*note));
  }
  if (!sizing_->result()) return;
  Result<Job> job = *sizing_->result();
  if (!job) return fail(job.error());
  invited_ = sizing_->respondents();
  CompleteRun complete{*std::move(job), sizing_->classes(), sizing_->marks()};
  dismiss_agents();
  add(std::move(complete));
}

void Lifecycle::completed(const RoundMachine& machine) {
  machine_ = &machine;
  begin_training(true);
}

void Lifecycle::begin_training(bool reconnects) {
  phase_ = Phase::Training;
  if (reconnects) connections_.drop_all(now_);
  begin_wait();
  BoardWait wait = board_wait();
  wait.awaits_files = task_->waited < job_->round.wait;
  add(BeginTraining{std::move(wait), reconnects});
  if (is_interrupted()) add(TellRun{StopRequested{}});
}

void Lifecycle::fail(Error error) {
  SaveFailure failure{task_->number, std::move(error)};
  for (const std::string& board : sizing_ ? sizing_->awaited().own() : std::set<std::string>())
    failure.boards[board] =
        is_present(board) ? Attendance() : attendance_of(sizing_->awaited(), board);
  if (sizing_ && sizing_->result()) {
    failure.lacks_faults = sizing_->lacks_faults();
    failure.awaits_faults = failure.lacks_faults &&
                            deployments_.history(task_->job).deployed == 0 &&
                            sizing_->boards_with_unused_marks().empty();
  }
  add(std::move(failure));
  add(ReleaseRun{});
  close(true, "");
}

void Lifecycle::ended(bool over, const std::string& problem) {
  phase_ = Phase::Finishing;
  machine_ = nullptr;
  add(ReleaseRun{});
  // The run is still saved as unfinished, so that a crash does not lose the offer.
  if (over) return add(OfferModel{task_->number});
  close(false, problem);
}

void Lifecycle::reopen() {
  interruption_ = std::max(interruption_, Interruption::Reopens);
  ended(false, "");
}

void Lifecycle::close(bool over, const std::string& problem) {
  const bool continues = !over && interruption_ != Interruption::Stopped;
  if (!continues) {
    add(SaveUnfinished{postponed()});
  } else if (interruption_ == Interruption::GivesWay) {
    unfinished_.push_back(*task_);
  } else {
    unfinished_.push_front(*task_);
    if (interruption_ != Interruption::Reopens) retry_at_ = now_ + kRetryAfter;
  }
  dismiss_agents();
  add(RunClosed{task_->number, problem, retries() && !problem.empty()});
  become_idle();
}

void Lifecycle::become_idle() {
  phase_ = Phase::Idle;
  task_.reset();
  job_.reset();
  machine_ = nullptr;
  ordered_ = false;
  interruption_ = Interruption::None;
  open_next();
}

}  // namespace signet
