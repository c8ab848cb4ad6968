#include "coordinator/control/waiting_boards.hpp"

#include <algorithm>

#include "coordinator/control/next_names.hpp"
#include "coordinator/control/remarks.hpp"
#include "core/base/name.hpp"
#include "core/wire/codec.hpp"

namespace signet {
namespace waiting_boards_detail {

SendTo no_run(const PeerId& peer) {
  return {peer, encode(Refuse{RefusalReason::NotBegun, "the coordinator has no run", {}})};
}

const AgentAnswer* named(std::span<const AgentAnswer> agents, const std::string& name) {
  const auto found = std::ranges::lower_bound(agents, name, {}, &AgentAnswer::name);
  return found != agents.end() && found->name == name ? &*found : nullptr;
}

}  // namespace waiting_boards_detail

void WaitingBoards::step(Instant now, const CoordinatorEvent& event, CoordinatorActions& actions) {
  if (const auto* message = std::get_if<PeerMessage>(&event)) receive(now, *message, actions);
  if (const auto* gone = std::get_if<PeerGone>(&event)) remove_peer(gone->peer);
  if (const auto* revoked = std::get_if<AgentRevoked>(&event)) boards_.erase(revoked->name);
  if (const auto* renamed = std::get_if<AgentRenamed>(&event))
    if (auto board = boards_.extract(renamed->from)) put(renamed->to, board.mapped());
  if (now < next_check_) return;
  next_check_ = now + kCheckEvery;
  std::erase_if(boards_,
                [now](const auto& one) { return now - one.second.last_heard >= kSilence; });
  std::erase_if(by_peer_, [this](const auto& one) { return !is_current(one); });
  for (const auto& [name, board] : boards_)
    if (board.last_heard != now) actions.emplace_back(waiting_boards_detail::no_run(board.peer));
}

void WaitingBoards::receive(Instant now, const PeerMessage& event, CoordinatorActions& actions) {
  if (std::holds_alternative<Goodbye>(event.message)) return remove_peer(event.peer);
  const auto* hello = std::get_if<Hello>(&event.message);
  if (hello == nullptr) {
    actions.emplace_back(SendTo{
        event.peer,
        encode(Refuse{RefusalReason::UnknownPeer, "unknown agent; send a hello first", {}})});
    return;
  }
  // Without keys, anybody can invent names.
  const bool proven = !event.name.empty();
  const std::string& name = proven ? event.name : hello->name;
  if (proven || boards_.contains(name) || (is_name(name) && boards_.size() < kUnreadyMax))
    put(name, {event.peer, now});
  actions.emplace_back(waiting_boards_detail::no_run(event.peer));
}

void WaitingBoards::put(const std::string& name, const Board& board) {
  boards_[name] = board;
  by_peer_.emplace(board.peer, name);
}

bool WaitingBoards::is_current(const PeerAndName& entry) const {
  const auto board = boards_.find(entry.second);
  return board != boards_.end() && board->second.peer == entry.first;
}

void WaitingBoards::remove_peer(const PeerId& peer) {
  for (auto at = by_peer_.lower_bound({peer, ""}); at != by_peer_.end() && at->first == peer;
       at = by_peer_.erase(at))
    if (is_current(*at)) boards_.erase(at->second);
}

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
    const AgentAnswer* before = waiting_boards_detail::named(last_run, name);
    const AgentAnswer* here = waiting_boards_detail::named(heard, name);
    AgentAnswer& agent = answer.agents.emplace_back(before != nullptr ? *before : AgentAnswer());
    agent.name = name;
    agent.state = here != nullptr ? here->state : to_string(AgentState::Absent);
    if (here != nullptr) agent.heard_s = here->heard_s;
    if (!agent.remark.empty()) agent.remark.insert(0, "in the last run: ");
    if (here != nullptr && here->failed) agent = *here;
    if (fleet != nullptr) agent.key = fleet->names().contains(name) ? "enrolled" : "revoked";
  }
  return answer;
}

}  // namespace signet
