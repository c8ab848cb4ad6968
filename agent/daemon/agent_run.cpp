#include "agent/daemon/agent_run.hpp"

#include <algorithm>
#include <utility>

#include "core/job/open_sizes.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/log.hpp"
#include "core/platform/process/process.hpp"

namespace signet {

namespace {

// If the last gradient took less, the next one is computed on the thread of the loop. For a small
// model, two hand-overs to the worker take as long as the gradient, and heartbeats are not delayed
// noticeably.
constexpr Duration kBrief = std::chrono::milliseconds(2);
// Half of the time that the service has to stop.
constexpr Duration kWaitForWorker = std::chrono::seconds(10);
// Usually, the first round follows the data sooner.
constexpr Duration kStartWait = std::chrono::seconds(3);
constexpr std::uint64_t kRoundsOfDivergence = 10;

}  // namespace

AgentRun::AgentRun(const Parts& parts, AgentSession::Identity identity)
    : parts_(parts),
      earlier_traffic_(parts.transport.traffic()),
      session_(std::move(identity), steady_now()),
      worker_(parts.waker) {
  data_.renew_by(parts.renew, parts.confirm);
}

void AgentRun::allow(Allowance allowance) {
  allowance_ = std::move(allowance);
  apply_allowance();
}

void AgentRun::complete_work() {
  if (!ended_) worker_.complete();
  look_at_trainer();
}

void AgentRun::turn() {
  if (steady_now() >= session_.deadline()) step(TimePassed{});
  if (ended_) return;
  load_unless_held();
  parts_.model.look(steady_now(), current_model(), worker_);
  data_.look(steady_now(), trainer_, worker_,
             [this](const DataSummary& summary) { step(DataChanged{summary}); });
}

Instant AgentRun::due() const {
  if (ended_) return kNever;
  if (may_load()) return steady_now();
  return std::min(
      {session_.deadline(), parts_.model.due(), start_missed_at_, trainer_ ? data_.due() : kNever});
}

void AgentRun::store_model() {
  parts_.model.store(current_model(), worker_);
}

/// A gradient in progress uses the trainer's data and local layers, which the file needs. Only a
/// signal limits the wait for local layers, which exist nowhere else, and for an adaptation.
bool AgentRun::finish_models(bool must_stop) {
  const bool external = trainer_ && trainer_->external();
  const bool patient =
      steady_now() - ended_at_ < kWaitForWorker || (parts_.model.needs_worker() && !must_stop);
  if (!parts_.model.finish(patient && !external)) return false;
  // The offered model needs the trainer's memory.
  if (trainer_ && worker_.idle()) {
    trainer_.reset();
    return_freed_memory();
  }
  return true;
}

void AgentRun::look_at_trainer() {
  if (ended_) return;
  const bool gave_up = trainer_ && trainer_->gave_up();  // first: problem() then says why
  auto problem = trainer_ ? trainer_->problem() : std::nullopt;
  if (gave_up && problem) return step(TrainerFailed{*std::move(problem)});
  if (problem == trainer_problem_) return;
  trainer_problem_ = std::move(problem);
  // The trainer that is connected now may have other data than the one before.
  if (!trainer_problem_ && trainer_) step(DataChanged{trainer_->summary()});
  apply_allowance();
}

ModelKeeper::Current AgentRun::current_model() const {
  const auto [replica, tensors] = session_.model();
  const bool external = trainer_ && trainer_->external();
  // The outputs of an external model are unknown here, so that only its trainer shows divergence.
  return {replica, tensors, external ? nullptr : trainer_,
          external && session_.rounds_not_finite() >= kRoundsOfDivergence,
          external ? trainer_ : nullptr};
}

void AgentRun::apply_allowance() {
  step(trainer_problem_ ? AllowanceChanged{{Pace::Paused, trainer_problem_->text}, trainer_problem_}
                        : AllowanceChanged{allowance_});
}

void AgentRun::step(const AgentEvent& event) {
  handle(event);
  // After all other actions of the event, because a short gradient causes another event.
  while (due_ && !ended_) train(*std::exchange(due_, std::nullopt));
  if (portion_due_ && !ended_) measure(*std::exchange(portion_due_, std::nullopt));
}

void AgentRun::handle(const AgentEvent& event) {
  const Traffic traffic = parts_.transport.traffic();
  session_.set_traffic(traffic.sent - earlier_traffic_.sent,
                       traffic.received - earlier_traffic_.received);
  session_.set_board(parts_.board.health());
  session_.set_has_offers(parts_.has_offers());
  AgentActions actions;
  session_.step(steady_now(), event, actions);
  wants_steps_ = session_.wants_steps();
  perform(std::move(actions));
}

void AgentRun::perform(AgentActions actions) {
  for (auto& action : actions) std::visit([this](auto& a) { perform_one(a); }, action);
}

void AgentRun::perform_one(Send& action) {
  // The session repeats lost messages.
  if (!parts_.transport.send(*action.frames)) log_debug("no connection: a message was not sent");
}

void AgentRun::perform_one(Reconnect& /*action*/) {
  if (auto done = parts_.transport.reconnect(); !done)
    log_warning("reconnecting failed: {}", done.error().message);
}

/// The answer to LoadData if no trainer can be made for the job yet.
std::optional<AgentEvent> AgentRun::prepare(Job& job) const {
  if (!parts_.preparation) return std::nullopt;
  MediaSpec& media = job.data.media;
  if (!media.backbone_digest.empty() && !parts_.preparation->keep_backbone(media))
    return BackboneMissing{};
  if (!has_open_sizes(job)) return std::nullopt;
  auto sizes = parts_.preparation->measure(job);
  if (!sizes) return DataFailed{sizes.error()};
  return SizesMeasured{*std::move(sizes)};
}

void AgentRun::perform_one(LoadData& action) {
  brief_ = false;
  start_missed_at_ = kNever;
  ModelKeeper::Current last = current_model();
  last.replica = action.last.replica.get();
  last.tensors = action.last.tensors;
  parts_.model.store(std::exchange(last, {}), worker_);
  // Before the new one is created, because the memory may not suffice for both.
  trainer_.reset();
  auto held = parts_.model.held_start(action.job, action.name, action.digest);
  kept_start_ = parts_.model.kept_start(action.job, action.name);
  // An offered model of faults must judge the log before the board trains on it.
  loads_after_offers_ = takes_labels_from_periods(action.job.data);
  parts_.prepare_marks(action.job);
  loads_.emplace_back([this, held = std::move(held), kept = kept_start_,
                       job = std::move(action.job),
                       name = std::move(action.name)]() mutable -> Worker::Completion {
    if (auto answer = prepare(job)) return [this, event = *std::move(answer)] { step(event); };
    std::vector<float> start = held ? held() : std::vector<float>();
    auto made = parts_.make_trainer(job, name);
    if (!made) return [this, error = made.error()] { step(DataFailed{error}); };
    std::shared_ptr<Trainer> trainer = std::move(*made);
    trainer->interrupt_by([this] { return !wants_steps_; });
    // Before the summary: if a trainer connects in between, look_at_trainer() sends another one.
    auto problem = trainer->problem();
    auto event =
        std::make_shared<DataLoaded>(DataLoaded{trainer->summary(), trainer->initial_parameters()});
    expect_model_of(event->initial_parameters.size());
    if (start.size() == event->initial_parameters.size())
      event->initial_parameters = std::move(start);
    if (kept) event->constants = kept->constants();
    return [this, job, name, trainer, event, problem = std::move(problem)] {
      parts_.model.begin(job, name);
      trainer_ = trainer;
      trainer_problem_ = problem;
      step(std::move(*event));
      if (problem) apply_allowance();
    };
  });
  load_unless_held();
}

bool AgentRun::may_load() const {
  return !loads_.empty() && !parts_.settles_marks() &&
         !(loads_after_offers_ && parts_.has_open_offer());
}

void AgentRun::load_unless_held() {
  if (!may_load()) return;
  for (Worker::Task& load : std::exchange(loads_, {}))
    worker_.post([this, load = std::move(load)]() -> Worker::Completion {
      return [this, loaded = load()] {
        start_missed_at_ = steady_now() + kStartWait;
        loaded();
      };
    });
}

bool AgentRun::take_missed_start() {
  if (steady_now() < start_missed_at_) return false;
  start_missed_at_ = kNever;
  return true;
}

void AgentRun::perform_one(UseNormalisation& action) {
  parts_.model.restore_levels(session_.run(), action.normalisation);
  parts_.model.use(session_.run(), action.normalisation);
  worker_.post([trainer = trainer_, normalisation = std::move(action.normalisation),
                own_layers = parts_.model.own_layers(*session_.replica(), action.given_start)] {
    trainer->set_normalisation(normalisation);
    if (own_layers)
      if (const auto parameters = own_layers(); !parameters.empty())
        trainer->restore_own_layers(parameters);
    return [] {};
  });
}

void AgentRun::perform_one(Train& action) {
  due_ = action;
  start_missed_at_ = kNever;
}

void AgentRun::perform_one(Measure& action) {
  portion_due_ = std::move(action);
}

void AgentRun::perform_one(UseTensors& action) {
  worker_.post([trainer = trainer_, scores = parts_.model.scores(), tensors = action.tensors] {
    trainer->use_tensors(tensors);
    if (scores) scores->use_tensors(tensors);
    return [] {};
  });
}

void AgentRun::perform_one(CollectTensors& action) {
  worker_.post([this, trainer = trainer_, replica = action.replica]() -> Worker::Completion {
    return [this, event = TensorsCollected{
                      replica, trainer->collect_tensors(replica->parameters())}] { step(event); };
  });
}

void AgentRun::perform_one(KeepStart& action) {
  if (!kept_start_) return;
  worker_.post([kept = *kept_start_, part = std::move(action)] {
    if (part.parameters) kept.keep_parameters(*part.parameters);
    if (part.constants) kept.keep_constants(*part.constants);
    return [] {};
  });
}

void AgentRun::measure(Measure portion) {
  // The board's own file matters more than the result, and the process may be killed meanwhile.
  if (portion.adapted) parts_.model.store(current_model(), worker_);
  worker_.post([this, trainer = trainer_, scores = parts_.model.scores(),
                portion = std::move(portion)]() -> Worker::Completion {
    const HoldoutSums sums =
        portion.adapted
            ? trainer->measure_adapted(*portion.parameters, [this] { return !measures_; })
            : trainer->measure(*portion.parameters, portion.first);
    if (scores) scores->add(*trainer, *portion.parameters, sums, steady_now());
    return [this, measured = Measured{portion.parameters, sums}] { step(measured); };
  });
}

void AgentRun::train(const Train& due) {
  if (brief_ && !trainer_->external() && worker_.idle()) {
    const Instant begun = steady_now();
    due.prepare(*trainer_);
    const Contribution& contribution = trainer_->learn(due.round, session_.replica()->parameters());
    brief_ = steady_now() - begun < kBrief;
    return handle(Trained{&contribution});
  }
  // Before the event Trained, the session neither changes its replica nor asks for a new trainer.
  worker_.post([this, trainer = trainer_, due]() -> Worker::Completion {
    const Instant begun = steady_now();
    due.prepare(*trainer);
    const Contribution& contribution = trainer->learn(due.round, session_.replica()->parameters());
    const bool brief = steady_now() - begun < kBrief;
    return [this, brief, &contribution] {
      // A part of the local steps does not show how long they all take.
      const bool was_retry = std::exchange(retries_, contribution.retry);
      brief_ = brief && !was_retry && !contribution.retry;
      // Before the session tries again: it is to know whether that has a point.
      if (contribution.retry) look_at_trainer();
      step(Trained{&contribution});
    };
  });
}

void AgentRun::perform_one(Note& action) {
  switch (action.level) {
    case NoteLevel::Debug: return log_debug("{}", action.text);
    case NoteLevel::Info: return log_info("{}", action.text);
    case NoteLevel::Warning: return log_warning("{}", action.text);
  }
}

void AgentRun::perform_one(Exit& action) {
  ended_ = action;
  ended_at_ = steady_now();
  measures_ = false;
}

}  // namespace signet
