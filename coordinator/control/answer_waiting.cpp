#include "coordinator/control/answer_waiting.hpp"

#include <algorithm>

#include "coordinator/control/next_names.hpp"
#include "coordinator/control/remarks.hpp"

namespace signet {
namespace answer_waiting_detail {

const AgentAnswer* named(std::span<const AgentAnswer> agents, const std::string& name) {
  const auto found = std::ranges::lower_bound(agents, name, {}, &AgentAnswer::name);
  return found != agents.end() && found->name == name ? &*found : nullptr;
}

}  // namespace answer_waiting_detail

AgentsAnswer answer_waiting_agents(std::span<const AgentAnswer> heard,
                                   std::span<const AgentAnswer> last_run, const Enrolment* fleet,
                                   std::string_view after) {
  NextNames next(after);
  next.add(heard, &AgentAnswer::name);
  fleet == nullptr ? next.add(last_run, &AgentAnswer::name) : next.add(*fleet);
  AgentsAnswer answer;
  for (const std::string& name : next.names()) {
    answer.more = answer.agents.size() == kAgentsPerAnswer;
    if (answer.more) break;
    const AgentAnswer* before = answer_waiting_detail::named(last_run, name);
    const AgentAnswer* here = answer_waiting_detail::named(heard, name);
    AgentAnswer& agent = answer.agents.emplace_back(before != nullptr ? *before : AgentAnswer());
    agent.name = name;
    agent.state = here != nullptr ? here->state : AgentState::Absent;
    if (here != nullptr) agent.heard_s = here->heard_s;
    if (!agent.remark.empty()) agent.remark.insert(0, "in the last run: ");
    if (here != nullptr && !here->remark.empty()) agent = *here;
    if (fleet != nullptr)
      agent.key = fleet->names().contains(name) ? KeyState::Enrolled : KeyState::Revoked;
  }
  return answer;
}

}  // namespace signet
