#include "coordinator/daemon/idle_daemon.hpp"

#include <algorithm>
#include <utility>

#include "coordinator/control/remarks.hpp"
#include "coordinator/daemon/memory_allowance.hpp"
#include "coordinator/runs/saved_rounds.hpp"
#include "core/base/text.hpp"
#include "core/platform/clock.hpp"
#include "core/platform/log.hpp"
#include "core/wire/codec.hpp"

namespace signet {

namespace {

AgentAnswer connected_agent(AgentState state, Duration since_heard) {
  AgentAnswer agent;
  agent.state = to_string(state);
  agent.heard_s = seconds(since_heard);
  return agent;
}

AgentAnswer failed_agent(const std::string& error, bool declined) {
  Conduct conduct;
  conduct.state = declined ? AgentState::Declined : AgentState::Left;
  conduct.declined = declined;
  conduct.failure = printable(error);
  AgentAnswer agent;
  agent.state = to_string(conduct.state);
  agent.failed = true;
  agent.remark = remark_on(conduct);
  return agent;
}

}  // namespace

IdleDaemon::IdleDaemon(LoopParts parts) : parts_(std::move(parts)), worker_(parts_.waker) {
  guard_.begin();
}

void IdleDaemon::turn() {
  parts_.transport.wait(parts_.waker, MemoryGuard::kEvery);
  parts_.waker.drain();
  parts_.reload_if_asked(service_);
  worker_.complete();
  look_for_closed_connections();
  const bool all_read = parts_.receive([this](const CoordinatorEvent& event) {
    step(event);
    return true;
  });
  // An agent's last message says why it has exited, and the lobby ignores it after PeerGone. The
  // limit bounds the memory if messages never stop arriving.
  if (all_read || closed_.size() >= kAgentsMax) forget_closed_connections();
  step(TimePassed{});
  parts_.operators.answer_question(*this);
  parts_.operators.enrol_board();
  const Instant now = steady_now();
  parts_.models.save_reports(now);
  // Loading test data may take any amount of memory.
  if (!working_ && guard_.due(now))
    if (auto guarded =
            guard_.check(now, memory_allowance(0, boards_expected()), parts_.transport, [] {});
        !guarded)
      failure_ = guarded.error();
  if (parts_.page != nullptr && parts_.page->wanted())
    parts_.page->show_idle(status(now),
                           all_agents([&](std::string_view after) { return agents(after, now); }),
                           parts_.operators.fleet() != nullptr, now);
  service_.alive(now);
  if (service_.listens(now)) service_.say(now, status_line(now));
}

std::size_t IdleDaemon::boards_expected() const {
  return std::max({parts_.enrolled(), last_ ? last_->agents.size() : 0,
                   starting_ ? static_cast<std::size_t>(starting_->agents_wanted) : 0});
}

void IdleDaemon::step(const CoordinatorEvent& event) {
  CoordinatorActions actions;
  lobby_.step(steady_now(), event, actions);
  for (const CoordinatorAction& action : actions) {
    if (const auto* to = std::get_if<SendTo>(&action))
      if (parts_.transport.deliver(to->peer, to->frames) == Sent::NoPeer) closed_.insert(to->peer);
    if (const auto* note = std::get_if<Note>(&action)) log_note(*note);
  }
}

void IdleDaemon::forget_closed_connections() {
  for (const PeerId& peer : std::exchange(closed_, {})) {
    parts_.models.connection_closed(peer);
    step(PeerGone{peer});
  }
}

/// Nothing is sent to idle agents, so that no failed message shows that one has ended.
void IdleDaemon::look_for_closed_connections() {
  if (lobby_.has_job() || steady_now() < next_look_) return;
  next_look_ = steady_now() + Lobby::kCheckEvery;
  const auto open = parts_.transport.open_peers();
  for (const auto& [name, board] : lobby_.boards())
    if (!open.contains(board.peer)) closed_.insert(board.peer);
}

void IdleDaemon::work_off(const std::function<void()>& work) {
  working_ = true;
  worker_.post([&]() -> Worker::Completion {
    work();
    return [this] { working_ = false; };
  });
  while (working_) {
    turn();
    if (parts_.signals.received() != 0) service_.extend(steady_now());
  }
  guard_.begin();
}

std::optional<Result<Job>> IdleDaemon::gather_sizes(const Job& job, DataSizes test,
                                                    const std::string& id) {
  StatusAnswer run;
  run.job = job.name;
  run.id = id;
  run.rounds = job.stop.rounds;
  run.agents_wanted = job.round.agents;
  run.quorum = job.round.quorum;
  set_starting(std::move(run));
  log_info(
      "job '{}' needs the boards' data to set the model's input and output sizes; waiting for {} "
      "(round.agents)",
      job.name, counted(job.round.agents, "agent"));
  // On a new connection, agents send their hello at once.
  if (auto opened = parts_.transport.reconnect_agents(frame_max(0)); !opened)
    failure_ = opened.error();
  const Instant now = steady_now();
  lobby_ = Lobby(job, std::move(test), lobby_.boards_to_await(now), parts_.serving, now);
  while (lobby_.has_job() && !parts_.must_stop() && !failure_) turn();
  auto result = lobby_.result();
  if (!result) lobby_ = {};
  return result;
}

void IdleDaemon::hand_over(RoundMachine& machine) const {
  machine.await_boards(lobby_.boards_to_await(steady_now()), parts_.serving, steady_now());
}

void IdleDaemon::expect_back(const std::vector<std::string>& names) {
  lobby_.expect_back(names, steady_now());
}

void IdleDaemon::resume() {
  lobby_ = {};
  const std::vector<Bytes> request = encode(Lobby::hello_needed());
  for (const std::string& peer : parts_.models.peers()) parts_.transport.send(peer, request);
  guard_.begin();
  changed();
}

void IdleDaemon::set_last_run(std::optional<SavedRun> run) {
  last_ = std::move(run);
  changed();
}

void IdleDaemon::set_starting(std::optional<StatusAnswer> run) {
  starting_ = std::move(run);
  changed();
}

void IdleDaemon::set_problem(std::string problem) {
  problem_ = std::move(problem);
  changed();
}

void IdleDaemon::changed() const {
  if (parts_.page != nullptr) parts_.page->expire();
}

StatusAnswer IdleDaemon::status(Instant now) const {
  StatusAnswer answer = starting_ ? *starting_ : last_ ? last_->status : StatusAnswer();
  answer.serving = parts_.serving;
  answer.problem = problem_;
  answer.uptime_s = seconds(now - parts_.started);
  answer.agents_live = lobby_.boards().size();
  if (!starting_ && !last_) answer.state = "idle";
  if (!starting_) return answer;
  answer.state = lobby_.has_job() ? "waiting" : "starting";
  answer.ended.clear();
  if (!lobby_.has_job()) return answer;
  answer.agents_known = answer.agents_live;
  answer.agents_ready = lobby_.answered();
  if (lobby_.missing() > 0)
    answer.waiting = "waiting for " + counted(lobby_.missing(), "more agent");
  add_awaited(lobby_.awaited(), now, answer);
  return answer;
}

std::vector<AgentAnswer> IdleDaemon::heard_agents(std::string_view after, Instant now) const {
  std::vector<AgentAnswer> agents;
  const auto add = [&](const auto& by_name, const auto& answer_of) {
    const std::size_t most = agents.size() + kAgentsPerAnswer;
    for (auto at = by_name.upper_bound(std::string(after));
         at != by_name.end() && agents.size() <= most; ++at)
      agents.emplace_back(answer_of(at->first, at->second)).name = at->first;
  };
  add(lobby_.boards(), [&](const std::string& /*name*/, const Lobby::Board& board) {
    const AgentState with_job = board.sizes ? AgentState::Ready : AgentState::Loading;
    return connected_agent(lobby_.has_job() ? with_job : AgentState::Idle, now - board.last_heard);
  });
  add(lobby_.failures(), [&](const std::string& name, const std::string& error) {
    return failed_agent(error, lobby_.has_declined(name));
  });
  std::ranges::sort(agents, {}, &AgentAnswer::name);
  return agents;
}

AgentsAnswer IdleDaemon::agents(std::string_view after, Instant now) const {
  std::span<const AgentAnswer> before;
  if (last_ && !starting_) before = last_->agents;
  return answer_waiting_agents(heard_agents(after, now), before, parts_.operators.fleet(), after);
}

Result<RoundRows> IdleDaemon::rounds(RoundId first) {
  if (starting_ || !last_ || last_->result.state_file.empty()) return RoundRows{};
  const auto store = open_saved_run(last_->result.state_file);
  if (!store) return store.error();
  return saved_rounds(**store, first, kRoundsPerAnswer);
}

std::string IdleDaemon::status_line(Instant now) const {
  const StatusAnswer answer = status(now);
  if (!problem_.empty()) return "run " + answer.id + " cannot continue: " + problem_;
  if (starting_) return lobby_.has_job() ? answer.waiting : "opening run " + answer.id;
  return (last_ ? "run " + answer.id + ": " + answer.state : "no run yet") + "; " +
         counted(answer.agents_live, "agent") + " connected";
}

}  // namespace signet
