// Events of the simulation, and invariants.
#include "simulation/simulation.hpp"

#include <algorithm>
#include <utility>

#include "core/base/digest.hpp"
#include "core/base/random.hpp"
#include "core/rules/table.hpp"
#include "core/rules/tensor_shapes.hpp"
#include "core/vote/rotated_tally.hpp"
#include "simulation/simulation_parts.hpp"

namespace signet {

namespace {

constexpr std::size_t kViolationsMax = 20;
// How long the remaining agents are simulated after the coordinator has ended.
constexpr Duration kAftermath = std::chrono::minutes(2);

}  // namespace

Result<std::unique_ptr<Simulation>> Simulation::create(Job job, std::vector<Dataset> shards,
                                                       std::optional<Dataset> test,
                                                       FleetFaults faults, std::uint64_t seed,
                                                       FleetOptions options) {
  return create(std::move(job), numbered_boards(std::move(shards)), std::move(test), faults, seed,
                std::move(options));
}

Result<std::unique_ptr<Simulation>> Simulation::create(Job job, const SimulatedBoards& boards,
                                                       std::optional<Dataset> test,
                                                       FleetFaults faults, std::uint64_t seed,
                                                       FleetOptions options) {
  SIGNET_CHECK(!boards.empty(), "a fleet has agents");
  SIGNET_CHECK(options.batches.empty() || options.batches.size() == boards.size(),
               "a batch size for each agent");
  std::unique_ptr<Simulation> fleet(
      new Simulation(std::move(job), boards, faults, seed, std::move(options)));
  for (std::size_t i = 0; i < fleet->pool_.threads(); ++i) {
    auto workspace = Workspace::create(fleet->job_.model);
    if (!workspace) return workspace.error();
    fleet->workspaces_.push_back(std::move(*workspace));
  }
  fleet->initial_parameters_ =
      fleet->options_.start.empty()
          ? fleet->workspaces_.front().network.initial_parameters(fleet->job_.seed)
          : std::exchange(fleet->options_.start, {});
  fleet->referee_.emplace(
      fleet->job_, fleet->run_, fleet->initial_parameters_,
      [self = fleet.get()](std::string what) { self->violation(std::move(what)); },
      fleet->options_.start_tensors);
  if (vote_rule_type(fleet->job_).rotates) {
    const Matrices tensors = or_one_tensor(matrices_of(fleet->job_, fleet->options_.start_tensors),
                                           fleet->workspaces_.front().network.trained_count());
    fleet->liars_.use_rotation(rotation_of(tensors, fleet->job_.seed));
  }
  if (fleet->options_.checks_sample) fleet->referee_->check_sample();
  if (test) {
    auto evaluator = Evaluator::create(fleet->job_, std::move(*test));
    if (!evaluator) return evaluator.error();
    fleet->evaluator_.emplace(std::move(*evaluator));
  }
  return fleet;
}

Simulation::Simulation(Job job, const SimulatedBoards& boards, FleetFaults faults,
                       std::uint64_t seed, FleetOptions options)
    : job_(std::move(job)),
      run_{mix(job_.seed, 0x72756e)},
      faults_(faults),
      options_(std::move(options)),
      dice_(seed),
      pool_(std::clamp<std::size_t>(options_.threads, 1, boards.size())),
      liars_(options_.liars, boards.size(), job_.seed),
      presence_(options_.presence, boards.size(), job_.seed),
      disk_(options_.disk ? options_.disk : std::make_shared<MemoryFleetDisk>()),
      coordinator_(std::make_unique<Process>()) {
  for (const SimulatedBoard& board : boards) {
    nodes_.push_back(std::make_unique<Node>());
    nodes_.back()->name = board.name;
    nodes_.back()->rogue = shards_.size() + faults_.rogues >= boards.size();
    shards_.push_back(board.data);
    if (faults_.bandwidth > 0)
      for (auto* wire : {&nodes_.back()->up, &nodes_.back()->down})
        *wire = std::make_unique<Wire>(Wire{LimitedLink(faults_.bandwidth), {}, kNever});
  }
  result_.traffic.resize(nodes_.size());
  result_.local_steps = vote_method(job_).local_steps;
  if (options_.only) dice_.allow_only(*options_.only);
}

Simulation::~Simulation() = default;

bool Simulation::strikes(FaultKind kind, std::uint32_t subject) {
  if (!faults_on() || !dice_.strikes(kind, subject, chance_of(faults_, kind))) return false;
  if (options_.trace) trace("*** " + to_text(dice_.struck().back()));
  return true;
}

void Simulation::trace(std::string_view what, ByteView contents) const {
  if (options_.trace) trace(std::string(what) + " #" + to_hex(digest(contents)));
}

void Simulation::violation(std::string what) {
  trace("!!! " + what);
  if (result_.violations.size() < kViolationsMax)
    result_.violations.push_back(std::to_string(seconds(now_ - Instant{})) +
                                 " s: " + std::move(what));
}

// --- time -----------------------------------------------------------------------------------

void Simulation::schedule(Instant at, Delivery delivery) {
  queue_.push_back({std::max(at, now_), sequence_++, std::move(delivery)});
  std::push_heap(queue_.begin(), queue_.end());
}

// Takes the next event. If it is a gradient, takes all immediately following gradients of the same
// time as well, because they do not affect each other.
void Simulation::take_due() {
  now_ = queue_.front().at;
  due_.clear();
  const auto gradient = [](const Later& later) {
    return later.delivery.kind == Delivery::Kind::Trained;
  };
  do {
    std::pop_heap(queue_.begin(), queue_.end());
    due_.push_back(std::move(queue_.back()));
    queue_.pop_back();
  } while (gradient(due_.front()) && !queue_.empty() && queue_.front().at == now_ &&
           gradient(queue_.front()));
  if (gradient(due_.front())) compute_due();
}

FleetResult Simulation::run(Duration limit) {
  start_coordinator();
  for (std::size_t i = 0; i < nodes_.size(); ++i) {
    Delivery start;
    start.kind = Delivery::Kind::AgentStart;
    start.agent = i;
    schedule(now_ + between(static_cast<std::uint32_t>(i), Duration{}, faults_.late_max), start);
  }
  const Instant end = Instant{} + limit;
  while (!over() && !queue_.empty() && queue_.front().at <= end) {
    take_due();
    for (std::size_t i = 0; i < due_.size(); ++i) {
      handle(i);
      ++result_.events;
      if (over()) break;
    }
    if (options_.events_max > 0 && result_.events > options_.events_max) {
      violation("no end after " + std::to_string(options_.events_max) + " events");
      break;
    }
  }
  for (const AgentTraffic& agent : result_.traffic) {
    result_.bytes_up += agent.up;
    result_.bytes_down += agent.down;
  }
  result_.virtual_time = now_ - Instant{};
  result_.rounds = referee_->rounds();
  result_.rounds_lost = referee_->rounds_lost();
  result_.digest = referee_->digest();
  result_.faults = dice_.struck();
  return std::move(result_);
}

bool Simulation::over() const {
  if (options_.needs_all_agents && !result_.gave_up.empty()) return true;
  return result_.summary && (present_ == 0 || now_ - Instant{} > result_.finished_at + kAftermath);
}

bool Simulation::alive(const Delivery& delivery) const {
  const Node& node = *nodes_[delivery.agent];
  return node.session != nullptr && node.process.life == delivery.life;
}

void Simulation::handle(std::size_t index) {
  using Kind = Delivery::Kind;
  const Delivery& d = due_[index].delivery;
  if (postpone(d)) return;
  Node& node = *nodes_[d.agent];
  switch (d.kind) {
    case Kind::ToCoordinator: return to_coordinator(d);
    case Kind::ToAgent: return to_agent(d);
    case Kind::Loaded:
      if (alive(d))
        step_agent(d.agent, DataLoaded{liars_.reported(d.agent, node.trainer->summary()),
                                       initial_parameters_});
      return;
    case Kind::AgentTick:
      if (!alive(d) || node.tick_at != due_[index].at) return;
      node.tick_at = kNever;
      return step_agent(d.agent, TimePassed{});
    case Kind::CoordinatorTick:
      if (machine_ && d.life == coordinator_->life) step_coordinator(TimePassed{});
      return;
    case Kind::AgentStart: return start_agent(d.agent);
    case Kind::CoordinatorStart: return start_coordinator();
    case Kind::AgentWake:
    case Kind::CoordinatorWake: return wake(d);
    case Kind::AgentResumes: return resume(d);
    case Kind::WireUp:
    case Kind::WireDown: return carry(d);
    case Kind::Trained:
      if (alive(d)) step_agent(d.agent, Trained{computed_[index]});
      return;
    case Kind::Collected:
      if (const auto& x = d.collect.replica; alive(d))
        step_agent(d.agent, TensorsCollected{x, node.trainer->collect_tensors(x->parameters())});
      return;
    case Kind::Measured:
      if (alive(d)) measure(d);
      return;
  }
}

// --- invariants -----------------------------------------------------------------------------

// Only agents with events have changed. All agents have to be checked only after a restart that may
// have lost rounds.
void Simulation::check_agent(std::size_t index) {
  const Node& node = *nodes_[index];
  if (!node.session || !node.session->replica()) return;
  // Lost rounds may be mixed with new ones until the agent is told, and a given model is missing
  // before the first snapshot.
  const bool may_differ = !referee_->tells_apart() || !job_.start.empty();
  if (may_differ && node.session->replica_is_wrong()) return;
  referee_->saw(node.name, *node.session->replica());
}

void Simulation::check_everybody() {
  for (std::size_t i = 0; i < nodes_.size(); ++i) check_agent(i);
  if (machine_) referee_->saw("coordinator", machine_->replica());
}

}  // namespace signet
