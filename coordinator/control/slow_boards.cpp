#include <algorithm>

#include "coordinator/control/answer.hpp"
#include "coordinator/control/words.hpp"
#include "core/base/text.hpp"

namespace signet {

std::vector<std::string> slow_boards(const Roster& roster, const RoundStatus& status) {
  constexpr std::size_t kNamedMax = 5;
  constexpr Duration kDelayMin = std::chrono::seconds(5);
  constexpr std::uint64_t kMissedMin = 10, kMissedOneIn = 10;
  const std::uint64_t rounds = status.rounds_closed;
  std::vector<std::string> lines;
  for (const auto& [name, member] : roster.members()) {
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
  return lines;
}

}  // namespace signet
