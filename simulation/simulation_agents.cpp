// Agents of the simulation: their sessions, learners and actions.
#include <algorithm>
#include <utility>

#include "core/base/random.hpp"
#include "core/wire/codec.hpp"
#include "simulation/simulation_parts.hpp"

namespace signet {

namespace {

constexpr Duration kLoadTime = std::chrono::milliseconds(10);

}  // namespace

void Simulation::start_agent(std::size_t index) {
  Node& node = *nodes_[index];
  if (!node.session || node.gone) ++present_;
  start_clock(node.process, static_cast<std::uint32_t>(index));
  ++node.connection;
  node.trainer.reset();
  node.learner = nullptr;
  node.gone = node.paused = false;
  node.tick_at = kNever;
  node.session = std::make_unique<AgentSession>(
      AgentSession::Identity{node.name, "fleet", mix(job_.seed, node.process.life)},
      local(node.process));
  trace(node.name + " starts");
  step_agent(index, TimePassed{});
}

void Simulation::stop_agent(std::size_t index) {
  Node& node = *nodes_[index];
  if (node.session && !node.gone) --present_;
  node.session.reset();
  ++node.process.life;
  if (node.away) return;
  Delivery start;
  start.kind = Delivery::Kind::AgentStart;
  start.agent = index;
  schedule(now_ + faults_.restart_after, start);
}

void Simulation::crash_agent(std::size_t index) {
  trace(nodes_[index]->name + " dies");
  ++result_.agent_crashes;
  stop_agent(index);
}

void Simulation::to_agent(const Delivery& d) {
  Node& node = *nodes_[d.agent];
  if (!node.session || !connected(d)) return;
  const std::vector<ByteView> views(d.frames->begin(), d.frames->end());
  auto message = decode(views);
  if (!message) return violation("agent got a message it cannot read");
  if (options_.trace && !node.session->ended()) trace(node.name + " gets " + described(d));
  step_agent(d.agent, Arrived{std::move(*message)});
}

// Each gradient has its own learner and replica, and no session changes meanwhile.
void Simulation::compute_due() {
  computed_.assign(due_.size(), nullptr);
  pool_.run(due_.size(), [this](std::size_t i, std::size_t worker) {
    const Delivery& d = due_[i].delivery;
    Node& node = *nodes_[d.agent];
    // A session that has ended needs no gradient; an interrupted process computes it later.
    if (!alive(d) || node.session->ended() || now_ < node.process.still_until) return;
    const auto parameters = node.session->replica()->parameters();
    computed_[i] = node.learner != nullptr
                       ? &node.learner->learn(d.round, parameters, workspaces_[worker])
                       : &node.trainer->learn(d.round, parameters);
  });
  for (std::size_t i = 0; i < due_.size(); ++i) {
    if (computed_[i] == nullptr) continue;
    result_.samples += computed_[i]->samples;
    computed_[i] = &liars_.reported(due_[i].delivery.agent, *computed_[i]);
  }
}

void Simulation::measure(const Delivery& d) {
  Node& node = *nodes_[d.agent];
  const Measure& portion = d.portion;
  const HoldoutSums sums =
      portion.adapted ? node.trainer->measure_adapted(*portion.parameters, {})
      : node.learner != nullptr
          ? node.learner->measure(*portion.parameters, portion.first, workspaces_.front())
          : node.trainer->measure(*portion.parameters, portion.first);
  step_agent(d.agent, Measured{portion.parameters, liars_.reported(d.agent, sums)});
}

void Simulation::step_agent(std::size_t index, const AgentEvent& event) {
  Node& node = *nodes_[index];
  const auto subject = static_cast<std::uint32_t>(index);
  const bool leaves = strikes(FaultKind::AgentLeave, subject);
  AgentActions actions;
  node.session->step(local(node.process), leaves ? AgentEvent(StopRequested{}) : event, actions);
  perform(index, std::move(actions));
  if (!node.session) return;
  check_agent(index);
  if (node.session->ended()) return;
  if (options_.trace && node.status != node.session->status_line()) {
    node.status = node.session->status_line();
    trace(node.name + " shows: " + node.status);
  }
  check_wait(node.name, node.process, node.session->deadline());
  schedule_agent_tick(index);
  if (!maybe_pause(index)) maybe_stand_still(node.process, subject);
}

void Simulation::schedule_agent_tick(std::size_t index) {
  Node& node = *nodes_[index];
  const Instant deadline = global(node.process, node.session->deadline());
  if (node.tick_at <= deadline) return;
  node.tick_at = std::max(now_, deadline);
  Delivery tick;
  tick.kind = Delivery::Kind::AgentTick;
  tick.agent = index;
  tick.life = node.process.life;
  schedule(node.tick_at, tick);
}

void Simulation::perform(std::size_t index, AgentActions actions) {
  for (auto& action : actions) {
    // The previous action may have ended the process.
    if (!nodes_[index]->session) return;
    if (strikes(FaultKind::AgentCrash, static_cast<std::uint32_t>(index)))
      return crash_agent(index);
    perform_one(index, action);
  }
}

void Simulation::load(std::size_t index, const LoadData& action) {
  Node& node = *nodes_[index];
  Job job = action.job;
  if (!options_.batches.empty()) job.training.batch = options_.batches[index];
  node.learner = nullptr;
  if (options_.make_trainer) {
    node.trainer = options_.make_trainer(job, index);
  } else {
    auto learner = Learner::create(job, node.name, shards_[index]);
    if (!learner) {
      AgentActions more;
      node.session->step(local(node.process), DataFailed{learner.error()}, more);
      return perform(index, std::move(more));
    }
    auto owned = std::make_unique<Learner>(std::move(*learner));
    node.learner = owned.get();
    node.trainer = std::move(owned);
  }
  Delivery d;
  d.kind = Delivery::Kind::Loaded;
  d.agent = index;
  d.life = node.process.life;
  schedule(now_ + kLoadTime, std::move(d));
}

void Simulation::perform_one(std::size_t index, AgentAction& action) {
  Node& node = *nodes_[index];
  Delivery d;
  d.agent = index;
  d.life = node.process.life;
  if (auto* send = std::get_if<Send>(&action)) {
    d.kind = Delivery::Kind::ToCoordinator;
    d.connection = node.connection;
    d.life = coordinator_->life;
    d.frames = send->frames;
    if (options_.trace) trace(node.name + " sends " + described(d));
    transmit(std::move(d));
  } else if (std::holds_alternative<Reconnect>(action)) {
    ++node.connection;
  } else if (const auto* data = std::get_if<LoadData>(&action)) {
    load(index, *data);
  } else if (auto* use = std::get_if<UseNormalisation>(&action)) {
    node.trainer->set_normalisation(std::move(use->normalisation));
  } else if (const auto* train = std::get_if<Train>(&action)) {
    d.kind = Delivery::Kind::Trained;
    d.round = train->round;
    train->prepare(*node.trainer);
    schedule(now_ + training_time(index), std::move(d));
  } else if (auto* portion = std::get_if<Measure>(&action)) {
    d.kind = Delivery::Kind::Measured;
    d.portion = std::move(*portion);
    schedule(
        now_ + between(static_cast<std::uint32_t>(index), faults_.train_min, faults_.train_max),
        std::move(d));
  } else if (const auto* merged = std::get_if<UseTensors>(&action)) {
    node.trainer->use_tensors(merged->tensors);
  } else if (const auto* collect = std::get_if<CollectTensors>(&action)) {
    d.kind = Delivery::Kind::Collected;
    d.collect = *collect;
    schedule(now_ + faults_.train_min, std::move(d));
  } else if (const auto* remark = std::get_if<Note>(&action)) {
    if (options_.trace) trace(node.name + ": " + remark->text);
  } else if (const auto* exit = std::get_if<Exit>(&action)) {
    exit_agent(index, *exit);
  }
}

void Simulation::exit_agent(std::size_t index, const Exit& exit) {
  Node& node = *nodes_[index];
  trace(node.name + " ends: " + exit.text);
  if (exit.ending == Ending::Stopped) return stop_agent(index);
  // A rogue agent is refused at some point, and tries again.
  if (exit.ending != Ending::Finished && node.rogue) return stop_agent(index);
  if (exit.ending != Ending::Finished) {
    violation(node.name + " gave up: " + exit.text);
    if (result_.gave_up.empty()) result_.gave_up = node.name + ": " + exit.text;
  }
  const auto& replica = node.session->replica();
  if (exit.ending == Ending::Finished && replica && replica->digest() != referee_->digest())
    violation(node.name + " left without the final replica");
  if (replica && node.trainer && has_local_layers(job_.model)) {
    result_.board_parameters.resize(nodes_.size());
    std::vector<float>& own = result_.board_parameters[index];
    own.assign(replica->parameters().begin(), replica->parameters().end());
    node.trainer->put_own_layers(own);
  }
  if (!std::exchange(node.gone, true)) --present_;
  ++result_.agents_finished;
  result_.resyncs += node.session->resyncs();
}

}  // namespace signet
