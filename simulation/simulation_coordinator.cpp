// Coordinator of the simulation: its round machine, store and actions.
#include <algorithm>
#include <utility>

#include "coordinator/control/protocol.hpp"
#include "coordinator/round/admission/agents_job.hpp"
#include "coordinator/store/persistence.hpp"
#include "core/wire/codec.hpp"
#include "simulation/simulation_parts.hpp"

namespace signet {

namespace {

/// The reason if `actions` refuse a message of `peer`.
std::optional<RefusalReason> refusal_in(const CoordinatorActions& actions, const PeerId& peer) {
  for (const auto& action : actions) {
    const auto* to = std::get_if<SendTo>(&action);
    if (to == nullptr || to->peer != peer) continue;
    const std::vector<ByteView> views(to->frames.begin(), to->frames.end());
    const auto message = decode(views);
    if (!message) continue;
    if (const auto* refuse = std::get_if<Refuse>(&*message)) return refuse->reason;
  }
  return std::nullopt;
}

PeerId peer_of(std::size_t agent, std::uint64_t connection) {
  return std::to_string(agent) + "." + std::to_string(connection);
}

}  // namespace

void Simulation::start_coordinator() {
  if (!recover_coordinator()) return;
  check_everybody();
  step_coordinator(TimePassed{});
}

bool Simulation::recover_coordinator() {
  start_clock(*coordinator_, kCoordinator);
  next_coordinator_tick_ = Instant{};
  auto store = disk_->open(job_.state.durability);
  if (!store) {
    violation("the state cannot be opened: " + store.error().message);
    return false;
  }
  store_ = std::move(*store);
  // After the first round, data.distribution is decided.
  const auto job = job_of_saved_run(*store_, job_);
  if (!job) {
    violation("the saved job cannot be read: " + job.error().message);
    return false;
  }
  auto state = recover(*store_, {*job, run_, initial_parameters_});
  if (!state) {
    violation("recovery failed: " + state.error().message);
    return false;
  }
  if (!state->tensors) state->tensors = options_.start_tensors;
  state->start = options_.start_terms;
  state->boards_decide = !evaluator_ && job_.evaluate.holdout;
  auto machine =
      RoundMachine::create(with_test_names(*job, evaluator_ ? &evaluator_->data() : nullptr),
                           text_for_agents(*job), std::move(*state), local(*coordinator_));
  if (!machine) {
    violation("restart failed: " + machine.error().message);
    return false;
  }
  machine_ = std::move(*machine);
  if (const Status recovered = recover_results_of_run(); !recovered) {
    violation("the results cannot be read: " + recovered.error().message);
    machine_.reset();
    return false;
  }
  trace("coordinator starts at round " + std::to_string(machine_->replica().next_round().value));
  if (const auto plan = store_->blob(Blob::EarlyEnd)) referee_->planned(*plan);
  referee_->restarted(machine_->replica(), std::exchange(power_was_cut_, false));
  return true;
}

// --- crashes and restarts --------------------------------------------------------------------

void Simulation::crash_coordinator() {
  ++result_.coordinator_crashes;
  trace("coordinator dies");
  disk_->kill();
  restart_coordinator_later();
  for (std::size_t i = 0; i < nodes_.size(); ++i)
    if (nodes_[i]->session && !nodes_[i]->gone &&
        strikes(FaultKind::CrashTogether, static_cast<std::uint32_t>(i)))
      crash_agent(i);
}

void Simulation::restart_coordinator_later() {
  results_.reset();
  summary_.reset();
  machine_.reset();
  store_.reset();
  evaluated_.reset();
  gone_.clear();
  const bool power_cut = strikes(FaultKind::PowerCut, kCoordinator);
  power_was_cut_ = power_was_cut_ || power_cut;
  disk_->revive(power_cut, dice_.draw(kCoordinator));
  // Simulates that somebody has freed disk space.
  disk_->set_full(false);
  disk_is_full_ = false;
  Delivery start;
  start.kind = Delivery::Kind::CoordinatorStart;
  schedule(now_ + faults_.restart_after, start);
}

// Simulates that somebody stops and restarts the coordinator.
void Simulation::stop_coordinator() {
  trace("coordinator is stopped");
  CoordinatorActions actions;
  machine_->step(local(*coordinator_), StopRequested{}, actions);
  perform(std::move(actions));
}

// --- events ---------------------------------------------------------------------------------

void Simulation::to_coordinator(const Delivery& d) {
  if (!machine_ || !connected(d)) return;
  const PeerId peer = peer_of(d.agent, d.connection);
  const std::vector<ByteView> views(d.frames->begin(), d.frames->end());
  auto message = decode(views);
  if (!message) return step_coordinator(PeerGarbage{peer, message.error().message});
  step_coordinator(PeerMessage{peer, std::move(*message)});
}

void Simulation::step_coordinator(const CoordinatorEvent& event) {
  if (strikes(FaultKind::CoordinatorStop, kCoordinator) && !machine_->finished())
    return stop_coordinator();
  CoordinatorActions actions;
  machine_->step(local(*coordinator_), event, actions);
  // A finished coordinator does not answer.
  if (const auto* arrived = std::get_if<PeerMessage>(&event); arrived && !machine_->finished())
    if (const auto* vote = std::get_if<Vote>(&arrived->message))
      judge_vote(static_cast<std::size_t>(std::stoull(arrived->peer)), *vote,
                 refusal_in(actions, arrived->peer));
  perform(std::move(actions));
  if (!machine_) return;
  referee_->saw("coordinator", machine_->replica());
  if (evaluated_) return step_coordinator(*std::exchange(evaluated_, std::nullopt));
  if (!gone_.empty()) {
    const PeerGone gone = std::move(gone_.back());
    gone_.pop_back();
    return step_coordinator(gone);
  }
  if (machine_->begun() && !machine_->finished()) {
    check_wait("coordinator", *coordinator_, machine_->deadline());
    keep_presence();
  }
  schedule_coordinator_tick();
  maybe_stand_still(*coordinator_, kCoordinator);
}

void Simulation::judge_vote(std::size_t agent, const Vote& vote,
                            std::optional<RefusalReason> refusal) {
  const std::string& name = nodes_[agent]->name;
  if (!refusal) {
    const Member& member = machine_->roster().members().at(name);
    return referee_->vote_counted(name, vote, member.id, member.data.samples);
  }
  if (options_.trace) trace("coordinator refuses the vote of " + name + ": " + to_string(*refusal));
  const RunPhase phase = machine_->status(local(*coordinator_)).phase;
  referee_->vote_refused(name, vote, *refusal, phase != RunPhase::Voting);
}

// Only schedules the next deadline before the next message; one event for each deadline would fill
// the queue.
void Simulation::schedule_coordinator_tick() {
  const Instant deadline = global(*coordinator_, machine_->deadline());
  if (deadline == kNever) return;
  Delivery tick;
  tick.kind = Delivery::Kind::CoordinatorTick;
  tick.life = coordinator_->life;
  if (deadline <= now_) {
    schedule(now_, std::move(tick));
  } else if (next_coordinator_tick_ <= now_ || deadline < next_coordinator_tick_) {
    next_coordinator_tick_ = deadline;
    schedule(next_coordinator_tick_, std::move(tick));
  }
}

// --- actions --------------------------------------------------------------------------------

void Simulation::perform(CoordinatorActions actions) {
  for (auto& action : actions) {
    if (strikes(FaultKind::CoordinatorCrash, kCoordinator)) return crash_coordinator();
    if (!perform_one(action)) return crash_coordinator();
    results_->follow(local(*coordinator_), action);
  }
  if (!advance_results()) return crash_coordinator();
  if (!results_->over() || result_.summary) return;
  // Somebody starts a stopped coordinator again.
  results_->ending().how == StoredEnding::How::Stopped ? restart_coordinator_later() : finish();
}

bool Simulation::perform_one(CoordinatorAction& action) {
  if (auto* to = std::get_if<SendTo>(&action)) return perform_one(*to);
  if (auto* publish = std::get_if<Publish>(&action)) return perform_one(*publish);
  if (const auto* round = std::get_if<SaveRound>(&action)) return perform_one(*round);
  if (const auto* agent = std::get_if<SaveAgent>(&action))
    return save_by([&] { return save(*store_, *agent); });
  if (const auto* counts = std::get_if<SaveVoteCounts>(&action)) {
    trace("coordinator saves the counts of votes", counts->state);
    return save_by([&] { return save(*store_, *counts); });
  }
  if (const auto* marks = std::get_if<SaveMarks>(&action))
    return save_by([&] { return save(*store_, *marks); });
  if (const auto* normalisation = std::get_if<SaveNormalisation>(&action))
    return save_by([&] { return save(*store_, *normalisation); });
  if (const auto* snapshot = std::get_if<SaveSnapshot>(&action)) {
    if (!save_by([&] { return save(*store_, *snapshot); })) return false;
    referee_->snapshot_saved(snapshot->next_round);
    trace("coordinator saved a snapshot");
    trace_status();
  } else if (const auto* holdout = std::get_if<SaveHoldout>(&action)) {
    if (holdout->of_early_end) referee_->planned(holdout->state);
    return save_by([&] { return save(*store_, *holdout); });
  } else if (const auto* tensors = std::get_if<SaveTensors>(&action)) {
    return save_by([&] { return save(*store_, *tensors); });
  } else if (const auto* judged = std::get_if<BoardsJudged>(&action)) {
    result_.by_boards.push_back(*judged);
  } else if (const auto* report = std::get_if<Report>(&action)) {
    result_.reports.push_back(report->report);
    check_presence(report->report);
    if (options_.observer != nullptr) options_.observer->reported(report->report);
  } else if (const auto* note = std::get_if<Note>(&action)) {
    if (options_.trace) trace("coordinator: " + note->text);
    if (options_.observer != nullptr) options_.observer->noted(*note);
  } else if (const auto* over = std::get_if<FinishRun>(&action)) {
    summary_ = over->summary;
  }
  return true;
}

/// What `signet status` and `signet agents` would show.
void Simulation::trace_status() const {
  if (!options_.trace) return;
  const Instant now = local(*coordinator_);
  const std::string status = status_json(answer_status(*machine_, {}, now));
  const std::string agents = agents_json(answer_agents(*machine_, nullptr, "", now).agents);
  trace("coordinator shows its status", view_bytes(status));
  trace("coordinator shows its agents", view_bytes(agents));
}

bool Simulation::perform_one(SendTo& to) {
  send_to(to.peer, std::make_shared<const std::vector<Bytes>>(std::move(to.frames)));
  return true;
}

void Simulation::send_to(const PeerId& peer, std::shared_ptr<const std::vector<Bytes>> frames) {
  const auto dot = peer.find('.');
  Delivery d;
  d.kind = Delivery::Kind::ToAgent;
  d.agent = static_cast<std::size_t>(std::stoull(peer.substr(0, dot)));
  d.connection = std::stoull(peer.substr(dot + 1));
  d.frames = std::move(frames);
  // With network faults, nobody notices that the connection was closed: it is half open.
  const Node& node = *nodes_[d.agent];
  const bool closed = d.connection != node.connection || !node.session;
  if (closed && now_ >= node.cut_until) gone_.push_back({peer});
  transmit(std::move(d));
}

bool Simulation::perform_one(Publish& publish) {
  const std::vector<ByteView> views(publish.frames.begin(), publish.frames.end());
  if (const auto message = decode(views); !message) {
    violation("coordinator publishes what nobody can read");
  } else if (const auto* update = std::get_if<Update>(&*message)) {
    referee_->told(update->round);
  }
  const auto frames = std::make_shared<const std::vector<Bytes>>(std::move(publish.frames));
  for (const PeerId& peer : publish.peers) send_to(peer, frames);
  return true;
}

bool Simulation::perform_one(const SaveRound& round) {
  referee_->saving(round, machine_->replica());
  if (!save_by([&] { return save(*store_, round); })) return false;
  referee_->saved();
  if (round.update->terms.carry && !result_.carry_from)
    result_.carry_from = round.update->round.value + 1;
  if (options_.trace)
    trace("coordinator saved round " + std::to_string(round.update->round.value) + " of " +
          std::to_string(round.update->voters) + " votes, rate " +
          std::to_string(round.update->rate));
  return true;
}

// Returns false if the coordinator crashed, or ends because it cannot save.
bool Simulation::save_by(const std::function<Status()>& call) {
  if (strikes(FaultKind::DiskFull, kCoordinator)) {
    disk_is_full_ = true;
    disk_->set_full(true);
  }
  const bool dies = strikes(FaultKind::StoreCrash, kCoordinator);
  if (dies) disk_->die_soon(dice_.draw(kCoordinator));
  const Status saved = call();
  if (dies) return false;
  if (saved) return true;
  trace("coordinator cannot save: " + saved.error().message);
  if (!disk_is_full_ || saved.error().kind != ErrorKind::Full)
    violation("store: " + saved.error().message);
  referee_->not_saved();
  return false;
}

}  // namespace signet
