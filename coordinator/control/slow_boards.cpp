#include <algorithm>

#include "coordinator/control/answer.hpp"
#include "coordinator/control/words.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"

namespace signet {

namespace {

constexpr std::uint64_t kMissedMin = 10, kMissedOneIn = 10;

std::vector<std::string> lacking_boards(const RoundMachine& machine, const RoundStatus& status) {
  const auto& members = machine.roster().members();
  std::vector<std::string> names;
  for (const std::string& name : machine.awaited_boards().own())
    if (const auto member = members.find(name);
        member == members.end() || !member->second.known || has_dropped_out(member->second, status))
      names.push_back(name);
  return names;
}

}  // namespace

bool has_dropped_out(const Member& member, const RoundStatus& status) {
  const std::uint64_t all = status.round.value, seen = status.rounds_closed;
  const std::uint64_t many = std::max(kMissedMin, all / kMissedOneIn);
  // Of a board that has not come back after a restart, no earlier round is known.
  const std::uint64_t at_end =
      member.peer.empty() ? all : std::min(seen, all - std::min(all, member.attended_until.value));
  return at_end >= many || seen - std::min(seen, member.attended) >= std::max(many, all / 2);
}

std::vector<std::string> slow_boards(const RoundMachine& machine, const RoundStatus& status) {
  constexpr std::size_t kNamedMax = 5;
  constexpr Duration kDelayMin = std::chrono::seconds(5);
  const std::uint64_t rounds = status.rounds_closed;
  std::vector<std::string> lines;
  for (const auto& [name, member] : machine.roster().members()) {
    const std::uint64_t missed = rounds - std::min(rounds, member.votes);
    if (member.delay >= std::max(kDelayMin, status.rounds_time / 2)) {
      lines.insert(lines.begin(), quoted_text(name) + " set the pace: the others waited " +
                                      time_text(seconds(member.delay)) + " of " +
                                      time_text(seconds(status.rounds_time)) + " for it");
    }
    if (member.known && member.misfit.empty() &&
        missed >= std::max(kMissedMin, rounds / kMissedOneIn) && lines.size() < kNamedMax)
      lines.push_back(quoted_text(name) + " missed " + std::to_string(missed) + " of " +
                      counted(rounds, "round"));
  }
  lines.resize(std::min(lines.size(), kNamedMax));
  if (const auto lacking = lacking_boards(machine, status); !lacking.empty() && machine.begun())
    lines.push_back("the run lacked " + names_text(lacking) +
                    ", so its model may not know what the other boards have never seen");
  return lines;
}

}  // namespace signet
