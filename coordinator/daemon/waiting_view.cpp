#include "coordinator/daemon/waiting_view.hpp"

#include <algorithm>
#include <utility>

#include "coordinator/control/answer_waiting.hpp"
#include "coordinator/control/remarks.hpp"
#include "coordinator/runs/saved_rounds.hpp"
#include "core/base/text.hpp"

namespace signet {

namespace {

AgentAnswer connected_agent(AgentState state, Duration since_heard) {
  AgentAnswer agent;
  agent.state = state;
  agent.heard_s = seconds(since_heard);
  return agent;
}

AgentAnswer failed_agent(const std::string& error, bool declined) {
  Conduct conduct;
  conduct.state = declined ? AgentState::Declined : AgentState::Left;
  conduct.declined = declined;
  conduct.failure = printable(error);
  AgentAnswer agent;
  agent.state = conduct.state;
  agent.remark = remark_on(conduct);
  return agent;
}

}  // namespace

std::size_t WaitingView::boards_expected() const {
  return std::max(last_ ? last_->agents.size() : 0,
                  starting_ ? static_cast<std::size_t>(starting_->agents_wanted) : 0);
}

StatusAnswer WaitingView::status(Instant now) const {
  StatusAnswer answer = starting_ ? *starting_ : last_ ? last_->status : StatusAnswer();
  answer.serving = serving_;
  answer.problem = problem_;
  answer.uptime_s = seconds(now - started_);
  answer.agents_live = 0;
  for (const auto& [name, connection] : life_.connections().by_name())
    if (connection.idle && connection.is_open(now)) ++answer.agents_live;
  if (!starting_ && !last_) answer.state = RunStatus::Idle;
  if (!starting_) return answer;
  const Sizing* sizing = life_.sizing();
  answer.state = sizing != nullptr ? RunStatus::Waiting : RunStatus::Starting;
  if (sizing == nullptr) return answer;
  answer.agents_wanted = sizing->awaited().needed();
  answer.agents_known = answer.agents_live = sizing->boards().size();
  answer.agents_ready = sizing->answered();
  if (sizing->missing() > 0)
    answer.waiting = "waiting for " + counted(sizing->missing(), "more agent");
  add_awaited(sizing->awaited(), now, answer);
  return answer;
}

std::optional<AgentAnswer> WaitingView::answer_of(const Connections::Entry& board,
                                                  Instant now) const {
  const auto& [name, connection] = board;
  const Sizing* sizing = life_.sizing();
  if (sizing == nullptr) {
    if (!connection.idle || !connection.is_open(now)) return std::nullopt;
    return connected_agent(AgentState::Idle, now - connection.heard);
  }
  if (const auto sizes = sizing->boards().find(name); sizes != sizing->boards().end())
    return connected_agent(sizes->second ? AgentState::Ready : AgentState::Loading,
                           now - connection.heard);
  const auto failure = sizing->failures().find(name);
  if (failure == sizing->failures().end()) return std::nullopt;
  AgentAnswer agent = failed_agent(failure->second, sizing->has_declined(name));
  agent.failed = !sizing->has_declined(name) || sizing->awaited().may_blame(name);
  if (!agent.failed && sizing->awaited().is_foreign(name)) agent.remark = kOfAnotherJob;
  return agent;
}

std::vector<AgentAnswer> WaitingView::heard_agents(std::string_view after, Instant now) const {
  const Connections::ByName& boards = life_.connections().by_name();
  std::vector<AgentAnswer> agents;
  for (auto at = boards.upper_bound(std::string(after));
       at != boards.end() && agents.size() <= kAgentsPerAnswer; ++at)
    if (auto agent = answer_of(*at, now)) agents.emplace_back(*std::move(agent)).name = at->first;
  return agents;
}

AgentsAnswer WaitingView::agents(std::string_view after, Instant now) const {
  std::span<const AgentAnswer> before;
  if (last_ && !starting_) before = last_->agents;
  return answer_waiting_agents(heard_agents(after, now), before, fleet_, after);
}

Result<RoundRows> WaitingView::rounds(RoundId first) {
  if (starting_ || !last_ || last_->result.state_file.empty()) return RoundRows{};
  const auto store = open_saved_run(last_->result.state_file);
  if (!store) return store.error();
  return saved_rounds(**store, first, kRoundsPerAnswer);
}

std::string WaitingView::status_line(Instant now) const {
  const StatusAnswer answer = status(now);
  if (!problem_.empty()) return "run " + answer.id + " cannot continue: " + problem_;
  if (starting_) return life_.sizing() != nullptr ? answer.waiting : "opening run " + answer.id;
  return (last_ ? "run " + answer.id + ": " + to_string(answer.state) : "no run yet") + "; " +
         counted(answer.agents_live, "agent") + " connected";
}

}  // namespace signet
