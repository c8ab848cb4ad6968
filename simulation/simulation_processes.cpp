// Simulated processes: their clocks and interruptions.
#include <algorithm>
#include <utility>

#include "core/job/vote_method.hpp"
#include "simulation/simulation_parts.hpp"

namespace signet {

namespace {

// Maximum time without a step, unless the job has a longer wait.
constexpr Duration kWaitMax = std::chrono::seconds(40);
constexpr Duration kClocksApart = std::chrono::hours(24 * 365);
// Enough to load the data and to catch up.
constexpr Duration kReturnTime = std::chrono::seconds(10);

}  // namespace

void Simulation::start_clock(Process& process, std::uint32_t subject) {
  ++process.life;
  process.still_until = Instant{};
  process.clock_ahead =
      faults_.separate_clocks ? between(subject, -kClocksApart, kClocksApart) : Duration{};
}

Instant Simulation::local(const Process& process) const {
  return now_ + process.clock_ahead;
}

Instant Simulation::global(const Process& process, Instant local) const {
  return local == kNever || local == Instant::min() ? local : local - process.clock_ahead;
}

void Simulation::maybe_stand_still(Process& process, std::uint32_t subject) {
  const bool suspended = strikes(FaultKind::Suspend, subject);
  if (!suspended && !strikes(FaultKind::Freeze, subject)) return;
  process.clock_stands = suspended;
  process.still_since = now_;
  process.still_until = now_ + between(subject, Duration{}, faults_.still_max);
  Delivery wake;
  wake.kind = subject == kCoordinator ? Delivery::Kind::CoordinatorWake : Delivery::Kind::AgentWake;
  wake.agent = subject == kCoordinator ? 0 : subject;
  wake.life = process.life;
  schedule(process.still_until, wake);
}

// Events for an interrupted process are delayed; its own deadlines are scheduled again.
bool Simulation::postpone(const Delivery& d) {
  using Kind = Delivery::Kind;
  const bool agents = d.kind == Kind::ToAgent || d.kind == Kind::Loaded ||
                      d.kind == Kind::Trained || d.kind == Kind::Measured ||
                      d.kind == Kind::Collected || d.kind == Kind::AgentTick ||
                      d.kind == Kind::AgentResumes;
  const bool coordinators = d.kind == Kind::ToCoordinator || d.kind == Kind::CoordinatorTick;
  if (!agents && !coordinators) return false;
  const Process& process = agents ? nodes_[d.agent]->process : *coordinator_;
  if (now_ >= process.still_until) return false;
  if (d.kind != Kind::AgentTick && d.kind != Kind::CoordinatorTick)
    schedule(process.still_until, d);
  return true;
}

// Returns true if the agent pauses. Its session has received another event then.
bool Simulation::maybe_pause(std::size_t index) {
  const auto subject = static_cast<std::uint32_t>(index);
  Node& node = *nodes_[index];
  if (node.paused || !strikes(FaultKind::Pause, subject)) return false;
  node.paused = true;
  Delivery resumes;
  resumes.kind = Delivery::Kind::AgentResumes;
  resumes.agent = index;
  resumes.life = node.process.life;
  schedule(now_ + between(subject, Duration{}, faults_.still_max), resumes);
  trace(node.name + " pauses");
  step_agent(index, AllowanceChanged{{Pace::Paused, "busy"}});
  return true;
}

void Simulation::resume(const Delivery& d) {
  if (!alive(d)) return;
  nodes_[d.agent]->paused = false;
  trace(nodes_[d.agent]->name + " has time again");
  step_agent(d.agent, AllowanceChanged{});
}

void Simulation::wake(const Delivery& d) {
  const bool agent = d.kind == Delivery::Kind::AgentWake;
  Process& process = agent ? nodes_[d.agent]->process : *coordinator_;
  if (process.life != d.life) return;
  if (process.clock_stands) process.clock_ahead -= now_ - process.still_since;
  process.clock_stands = false;
  if (agent) {
    nodes_[d.agent]->tick_at = kNever;
    if (alive(d)) step_agent(d.agent, TimePassed{});
  } else if (machine_) {
    next_coordinator_tick_ = Instant{};
    step_coordinator(TimePassed{});
  }
}

void Simulation::check_wait(const std::string& who, const Process& process, Instant deadline) {
  const Duration longest =
      std::max({kWaitMax, job_.round.deadline_max, job_.round.rejoin, job_.round.silence});
  if (deadline > local(process) + longest)
    violation(who + " waits for more than " + std::to_string(seconds(longest)) + " s");
}

// Stops and starts agents when a round has been opened, before they get the last update.
void Simulation::keep_presence() {
  const RoundId open = machine_->replica().next_round();
  if (presence_.always() || kept_ == open) return;
  if (machine_->status(local(*coordinator_)).phase != RunPhase::Voting) return;
  kept_ = open;
  returns_ = false;
  for (std::size_t i = 0; i < nodes_.size(); ++i) {
    Node& node = *nodes_[i];
    const bool was_away = std::exchange(node.away, !presence_.there(i, open.value));
    if (node.away == was_away) continue;
    if (node.away) {
      step_agent(i, StopRequested{});
    } else {
      node.returned = open;
      returns_ = true;
      start_agent(i);
    }
  }
}

void Simulation::check_presence(const RoundReport& report) {
  const std::size_t answers = report.voters + report.abstained;
  const std::size_t there = presence_.count(report.round.value);
  if (!presence_.always() && answers != there)
    violation("round " + std::to_string(report.round.value) + " has the answers of " +
              std::to_string(answers) + " agents; " + std::to_string(there) + " are there");
}

// If an agent returns, the others take longer for this round, so that its vote counts, too.
Duration Simulation::training_time(std::size_t index) {
  const bool waits = returns_ && nodes_[index]->returned != kept_;
  const auto slow_batches =
      static_cast<Duration::rep>(index == 0 ? vote_method(job_).local_steps : 0);
  return between(static_cast<std::uint32_t>(index), faults_.train_min, faults_.train_max) +
         slow_batches * options_.slowness + (waits ? kReturnTime : Duration{});
}

}  // namespace signet
