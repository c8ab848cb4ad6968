#include "agent/daemon/daemon.hpp"

#include <algorithm>
#include <utility>

#include "core/base/random.hpp"
#include "core/base/version.hpp"
#include "core/job/open_sizes.hpp"
#include "core/kernels/kernels.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"
#include "core/wire/codec.hpp"

namespace signet {

namespace {

std::string software() {
  return std::string("signet ") + kVersion;
}

constexpr Duration kLongestWait = std::chrono::hours(1);
constexpr Duration kStatusEvery = std::chrono::seconds(30);
// Frames that are processed before deadlines are checked.
constexpr int kFramesPerTurn = 64;
// Interval of searches for the coordinator, as each one sends a query to the whole network.
constexpr Duration kFindEvery = std::chrono::seconds(15);
// If the last gradient took less, the next one is computed on the thread of the loop. For a small
// model, two hand-overs to the worker take as long as the gradient, and heartbeats are not delayed
// noticeably.
constexpr Duration kBrief = std::chrono::milliseconds(2);
// Half of the time that the service has to stop.
constexpr Duration kWaitForWorker = std::chrono::seconds(10);
constexpr Duration kOfferWait = std::chrono::milliseconds(100);
constexpr std::uint64_t kRoundsOfDivergence = 10;

ExitCode exit_code_of(Ending ending) {
  switch (ending) {
    case Ending::Finished:
    case Ending::Stopped: return ExitCode::Done;
    case Ending::Refused: return ExitCode::Refused;
    case Ending::BadData: return ExitCode::Data;
    case Ending::TrainerFailed: return ExitCode::TrainingFailed;
    // Not Configuration: services do not restart after that code, but this agent may support the
    // coordinator's next job.
    case Ending::BadJob: return ExitCode::Other;
  }
  return ExitCode::Other;
}

}  // namespace

AgentDaemon::AgentDaemon(const AgentConfig& config, AgentTransport& transport, Waker& waker,
                         const StopSignals& signals, TrainerFactory make_trainer,
                         const LoadSamples& load)
    : config_(config),
      transport_(transport),
      waker_(waker),
      signals_(signals),
      make_trainer_(std::move(make_trainer)),
      session_(
          {config.name, software(), mix(hash_text(config.name), hash_text(host_name())),
           config.privacy.epsilon_max.has_value(), load && config.model.every > Duration::zero()},
          steady_now()),
      next_status_(steady_now() + kStatusEvery),
      board_(config.guest, config.board_root, waker),
      model_(config.model, load),
      offers_(config_, transport, waker, model_.queue(), load),
      worker_(waker) {
  // Chosen before the data are loaded: the questions that kernels are tested with take memory.
  best_kernels();
  // The board may have missed the end of the run, and its local layers are needed.
  offers_.before_offer([this](RunId run) {
    if (!ended_ && run == session_.run()) model_.store(current_model(), worker_);
  });
}

void AgentDaemon::find_by(Find find) {
  find_ = std::move(find);
  next_find_ = steady_now();
  finder_ = std::make_unique<Worker>(waker_);
}

ExitCode AgentDaemon::run() {
  log_info("{}{} looks for its coordinator at {}; the connection is {}", software(),
           config_.name.empty() ? "" : " '" + config_.name + "'", config_.coordinator,
           config_.server_key.empty() ? "not encrypted" : "encrypted");
  service_.ready();
  model_.resume(config_.name, make_trainer_, worker_);
  allowance_ = board_.first(steady_now());
  apply_allowance();
  step(TimePassed{});
  while (!ended_) {
    const Instant now = steady_now();
    service_.alive(now);
    const Instant due =
        std::min({session_.deadline(), next_status_, service_.due(), next_find_, board_.due(),
                  model_.due(), std::max(offers_.due(), now), trainer_ ? data_.due() : kNever});
    transport_.wait(waker_, std::clamp<Duration>(due - now, Duration::zero(), kLongestWait));
    waker_.drain();
    look_at_signals();
    if (!ended_) worker_.complete();
    look_at_board();
    look_at_connection();
    receive();
    look_for_trouble();
    look_for_coordinator();
    if (!ended_ && steady_now() >= session_.deadline()) step(TimePassed{});
    if (!ended_) model_.look(steady_now(), current_model(), worker_);
    if (!ended_) offers_.turn(steady_now());
    look_at_data();
    report_status();
  }
  if (finished_) offers_.leave(steady_now(), session_.run());
  store_last_model();
  if (finished_) take_last_offers();
  offers_.close(steady_now());
  return *ended_;
}

ModelKeeper::Current AgentDaemon::current_model() const {
  const auto [replica, tensors] = session_.model();
  const bool external = trainer_ && trainer_->external();
  // The outputs of an external model are unknown here, so that only its trainer shows divergence.
  return {replica, tensors, external ? nullptr : trainer_,
          external && session_.rounds_not_finite() >= kRoundsOfDivergence};
}

/// A gradient in progress uses the trainer's data and local layers, which the file needs. Only a
/// signal limits the wait for local layers, which exist nowhere else, and for an adaptation.
void AgentDaemon::store_last_model() {
  measures_ = false;
  const ModelKeeper::Current current = current_model();
  model_.store(current, worker_, finished_ && !offers_.coordinator_offers());
  const Instant until = steady_now() + kWaitForWorker;
  const bool external = trainer_ && trainer_->external();
  model_.finish([&] {
    service_.alive(steady_now());
    if (finished_) serve_offers();
    return !external &&
           (steady_now() < until || (model_.needs_worker() && signals_.received() == 0));
  });
}

/// The coordinator offers the model of a run after the agents have confirmed its end.
void AgentDaemon::take_last_offers() {
  for (serve_offers(); signals_.received() == 0 && offers_.waits(steady_now()); serve_offers()) {
    service_.alive(steady_now());
    transport_.wait(waker_, kOfferWait);
    waker_.drain();
  }
}

/// A turn of the loop after the session has ended.
void AgentDaemon::serve_offers() {
  // The coordinator only knows a connection that has sent a hello.
  if (transport_.connections() != connections_) offers_.connected();
  Received received;
  for (int n = 0; n < kFramesPerTurn && transport_.receive(received); ++n)
    if (const ByteView frame = received.frames.front()->bytes(); is_model_frame(frame))
      offers_.receive(steady_now(), frame);
  offers_.turn(steady_now());
}

void AgentDaemon::look_at_signals() {
  if (signals_.received() != 0 && !ended_) step(StopRequested{});
  if (!signals_.take_reload() || ended_) return;
  service_.reloading(steady_now());
  reload_();
  service_.ready();
}

void AgentDaemon::set_guest(GuestRules rules) {
  board_.set_rules(std::move(rules), steady_now());
}

void AgentDaemon::look_at_board() {
  board_.look(steady_now());
  if (ended_) return;
  auto allowance = board_.change(steady_now());
  const bool gave_up = trainer_ && trainer_->gave_up();  // first: problem() then says why
  auto trainer_problem = trainer_ ? trainer_->problem() : std::nullopt;
  if (gave_up && trainer_problem) return step(TrainerFailed{*std::move(trainer_problem)});
  if (!allowance && trainer_problem == trainer_problem_) return;
  if (allowance) allowance_ = std::move(*allowance);
  const bool solved = trainer_problem_ && !trainer_problem;
  trainer_problem_ = std::move(trainer_problem);
  // The trainer that is connected now may have other data than the one before.
  if (solved && trainer_) step(DataChanged{trainer_->summary()});
  if (!ended_) apply_allowance();
}

void AgentDaemon::apply_allowance() {
  step(trainer_problem_ ? AllowanceChanged{{Pace::Paused, trainer_problem_->text}, trainer_problem_}
                        : AllowanceChanged{allowance_});
}

void AgentDaemon::look_at_data() {
  if (ended_) return;
  data_.look(steady_now(), trainer_, worker_, [this](const DataSummary& summary) {
    if (!ended_) step(DataChanged{summary});
  });
}

void AgentDaemon::receive() {
  Received received;
  for (int n = 0; n < kFramesPerTurn && !ended_ && transport_.receive(received); ++n) {
    std::vector<ByteView> frames;
    for (const auto& frame : received.frames) frames.push_back(frame->bytes());
    if (is_model_frame(frames.front())) {
      offers_.receive(steady_now(), frames.front());
      continue;
    }
    auto message = decode(frames);
    if (message) {
      step(Arrived{std::move(*message), received.broadcast});
    } else {
      log_warning("unreadable message from the coordinator: {}", message.error().message);
    }
  }
}

void AgentDaemon::look_at_connection() {
  if (!ended_ && session_.is_idle() && !transport_.connected()) step(Disconnected{});
  const std::uint64_t connections = transport_.connections();
  if (std::exchange(connections_, connections) == connections || ended_) return;
  handshakes_failed_ = 0;
  offers_.connected();
  step(Connected{});
}

void AgentDaemon::look_for_trouble() {
  using Trouble = AgentTransport::Trouble;
  const Trouble trouble = ended_ ? Trouble::None : transport_.trouble();
  if (trouble == Trouble::Denied) step(KeyDenied{});
  if (trouble != Trouble::NoCommonGround && trouble != Trouble::Silent) return;
  // The transport repeats its attempts.
  ++handshakes_failed_;
  if ((handshakes_failed_ & (handshakes_failed_ - 1)) != 0) return;
  const std::string times =
      handshakes_failed_ > 1 ? " (" + std::to_string(handshakes_failed_) + " times so far)" : "";
  if (trouble == Trouble::Silent)
    return log_warning(
        "the connection to {} is accepted, but nothing answers{}: either the coordinator hangs, or "
        "another program listens on that port",
        config_.coordinator, times);
  log_warning(
      "each connection to {} is closed at once{}: either the server_key setting does not match the "
      "coordinator's key, or only one side uses encryption; start the coordinator in the folder "
      "that holds its key and signet.fleet, or run `signet-agent join` again",
      config_.coordinator, times);
}

void AgentDaemon::look_for_coordinator() {
  if (!finder_ || ended_) return;
  finder_->complete();
  if (steady_now() < next_find_) return;
  next_find_ = steady_now() + kFindEvery;
  if (transport_.connected() || !finder_->idle()) return;
  finder_->post([this, find = find_]() -> Worker::Completion {
    return [this, addresses = find()] { found(addresses); };
  });
}

void AgentDaemon::found(const Result<std::vector<std::string>>& addresses) {
  const std::string why = addresses ? "" : addresses.error().message;
  if (!why.empty() && why != find_failed_) log_error("{}", why);
  find_failed_ = why;
  if (!addresses) return;
  for (const std::string& address : *addresses) log_debug("announced: {}", address);
  if (auto used = transport_.use_found(*addresses); !used)
    log_warning("cannot use the address found by mDNS: {}", used.error().message);
}

void AgentDaemon::step(const AgentEvent& event) {
  handle(event);
  // After all other actions of the event, because a short gradient causes another event.
  while (due_ && !ended_) train(*std::exchange(due_, std::nullopt));
  if (portion_due_ && !ended_) measure(*std::exchange(portion_due_, std::nullopt));
}

void AgentDaemon::handle(const AgentEvent& event) {
  const Traffic traffic = transport_.traffic();
  session_.set_traffic(traffic.sent, traffic.received);
  session_.set_board(board_.health());
  AgentActions actions;
  session_.step(steady_now(), event, actions);
  perform(std::move(actions));
}

void AgentDaemon::perform(AgentActions actions) {
  for (auto& action : actions) std::visit([this](auto& a) { perform_one(a); }, action);
}

void AgentDaemon::perform_one(Send& action) {
  // The session repeats lost messages.
  if (!transport_.send(*action.frames)) log_debug("no connection: a message was not sent");
}

void AgentDaemon::perform_one(Reconnect& /*action*/) {
  if (auto done = transport_.reconnect(); !done)
    log_warning("reconnecting failed: {}", done.error().message);
}

void AgentDaemon::perform_one(Subscribe& action) {
  if (auto done = transport_.subscribe(action.port); !done)
    log_warning("subscribing to updates failed: {}", done.error().message);
}

/// The answer to LoadData if no trainer can be made for the job yet.
std::optional<AgentEvent> AgentDaemon::prepare(Job& job) const {
  if (!preparation_) return std::nullopt;
  MediaSpec& media = job.data.media;
  if (!media.backbone_digest.empty() && !preparation_->keep_backbone(media))
    return BackboneMissing{};
  if (!has_open_sizes(job)) return std::nullopt;
  auto sizes = preparation_->measure(job);
  if (!sizes) return DataFailed{sizes.error()};
  return SizesMeasured{*std::move(sizes)};
}

void AgentDaemon::perform_one(LoadData& action) {
  brief_ = false;
  ModelKeeper::Current last = current_model();
  last.replica = action.last.replica.get();
  last.tensors = action.last.tensors;
  model_.store(std::exchange(last, {}), worker_);
  // Before the new one is created, because the memory may not suffice for both.
  trainer_.reset();
  worker_.post([this, job = std::move(action.job),
                name = std::move(action.name)]() mutable -> Worker::Completion {
    if (auto answer = prepare(job))
      return [this, event = *std::move(answer)] {
        if (!ended_) step(event);
      };
    auto made = make_trainer_(job, name);
    if (!made)
      return [this, error = made.error()] {
        if (!ended_) step(DataFailed{error});
      };
    std::shared_ptr<Trainer> trainer = std::move(*made);
    // Before the summary: if a trainer connects in between, look_at_board() sends another one.
    auto problem = trainer->problem();
    auto event =
        std::make_shared<DataLoaded>(DataLoaded{trainer->summary(), trainer->initial_parameters()});
    return [this, job, name, trainer, event, problem = std::move(problem)] {
      model_.begin(job, name);
      trainer_ = trainer;
      trainer_problem_ = problem;
      if (!ended_) step(std::move(*event));
      if (!ended_ && problem) apply_allowance();
    };
  });
}

void AgentDaemon::perform_one(UseNormalisation& action) {
  model_.use(session_.run(), action.normalisation);
  worker_.post([trainer = trainer_, normalisation = std::move(action.normalisation),
                own_layers = model_.own_layers(*session_.replica(), action.given_start)] {
    trainer->set_normalisation(normalisation);
    if (own_layers)
      if (const auto parameters = own_layers(); !parameters.empty())
        trainer->restore_own_layers(parameters);
    return [] {};
  });
}

void AgentDaemon::perform_one(Train& action) {
  due_ = action;
}

void AgentDaemon::perform_one(Measure& action) {
  portion_due_ = std::move(action);
}

void AgentDaemon::perform_one(UseTensors& action) {
  worker_.post([trainer = trainer_, tensors = action.tensors] {
    trainer->use_tensors(tensors);
    return [] {};
  });
}

void AgentDaemon::perform_one(CollectTensors& action) {
  worker_.post([this, trainer = trainer_, replica = action.replica]() -> Worker::Completion {
    return
        [this, event = TensorsCollected{replica, trainer->collect_tensors(replica->parameters())}] {
          if (!ended_) step(event);
        };
  });
}

void AgentDaemon::measure(Measure portion) {
  // The board's own file matters more than the result, and the process may be killed meanwhile.
  if (portion.adapted) model_.store(current_model(), worker_);
  worker_.post([this, trainer = trainer_, portion = std::move(portion)]() -> Worker::Completion {
    const HoldoutSums sums =
        portion.adapted
            ? trainer->measure_adapted(*portion.parameters, [this] { return !measures_; })
            : trainer->measure(*portion.parameters, portion.first);
    return [this, measured = Measured{portion.parameters, sums}] {
      if (!ended_) step(measured);
    };
  });
}

void AgentDaemon::train(const Train& due) {
  if (brief_ && !trainer_->external() && worker_.idle()) {
    const Instant begun = steady_now();
    trainer_->use_run(due.run);
    trainer_->use_terms(due.terms, due.agent);
    const Contribution& contribution = trainer_->learn(due.round, session_.replica()->parameters());
    brief_ = steady_now() - begun < kBrief;
    return handle(Trained{&contribution});
  }
  // The session does not change its replica before the event Trained.
  worker_.post([this, trainer = trainer_, due]() -> Worker::Completion {
    const Instant begun = steady_now();
    trainer->use_run(due.run);
    trainer->use_terms(due.terms, due.agent);
    const Contribution& contribution = trainer->learn(due.round, session_.replica()->parameters());
    const bool brief = steady_now() - begun < kBrief;
    return [this, trainer, brief, &contribution] {
      brief_ = brief;
      // Before the session tries again: it is to know whether that has a point.
      if (contribution.retry) look_at_board();
      if (!ended_) step(Trained{&contribution});
    };
  });
}

void AgentDaemon::perform_one(Note& action) {
  switch (action.level) {
    case NoteLevel::Debug: return log_debug("{}", action.text);
    case NoteLevel::Info: return log_info("{}", action.text);
    case NoteLevel::Warning: return log_warning("{}", action.text);
  }
}

void AgentDaemon::perform_one(Exit& action) {
  ended_ = exit_code_of(action.ending);
  finished_ = action.ending == Ending::Finished;
  exit_reason_ = action.text;
  if (*ended_ == ExitCode::Done) {
    log_info("{}", action.text);
  } else {
    log_error("{}", action.text);
  }
}

void AgentDaemon::report_status() {
  if (const Exit why = session_.declined().value_or(Exit()); why.text != declined_) {
    declined_ = why.text;
    tell_decline_(exit_code_of(why.ending), declined_);
  }
  if (service_.listens(steady_now())) service_.say(steady_now(), session_.status_line());
  if (steady_now() < next_status_) return;
  next_status_ = steady_now() + kStatusEvery;
  const Traffic traffic = transport_.traffic();
  log_info("{}; {} votes cast, {} bytes sent, {} bytes received", session_.status_line(),
           session_.votes(), traffic.sent, traffic.received);
}

}  // namespace signet
