#include <algorithm>
#include <map>

#include "coordinator/control/answer.hpp"
#include "coordinator/control/words.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"

namespace signet {

namespace {

constexpr std::uint64_t kMissedMin = 10, kMissedOneIn = 10;

/// Such as "'a', 'b' and 'c' (paused)"; "" if all of the job's boards have taken part.
std::string lacking_boards(const RoundMachine& machine) {
  std::map<Absence, std::vector<std::string>> by_reason;
  for (const std::string& name : machine.awaited_boards().own())
    if (const Attendance attendance = attendance_of(machine, name); !attendance.took_part())
      by_reason[attendance.absence].push_back(name);
  std::string text;
  for (const auto& [absence, names] : by_reason)
    text += (text.empty() ? "" : " and ") + names_text(names) +
            (absence == Absence::Off ? "" : std::string(" (") + absence_text(absence) + ")");
  return text;
}

}  // namespace

std::vector<std::string> slow_boards(const RoundMachine& machine, const RoundStatus& status) {
  constexpr std::size_t kNamedMax = 5;
  constexpr Duration kDelayMin = std::chrono::seconds(5);
  const std::uint64_t rounds = machine.counted_rounds();
  std::vector<std::string> lines;
  for (const auto& [name, member] : machine.roster().members()) {
    const std::uint64_t missed = rounds - std::min(rounds, member.statistics.voted_rounds());
    if (member.statistics.delay() >= std::max(kDelayMin, status.rounds_time / 2)) {
      lines.insert(lines.begin(), quoted_text(name) + " set the pace: the others waited " +
                                      time_text(seconds(member.statistics.delay())) + " of " +
                                      time_text(seconds(status.rounds_time)) + " for it");
    }
    if (!member.statistics.last_rest().empty() && lines.size() < kNamedMax)
      lines.push_back("the rounds waited for " + quoted_text(name) + ", which was " +
                      member.statistics.last_rest());
    if (member.known() && member.misfit.empty() && !machine.awaited_boards().is_foreign(name) &&
        !has_shrunken_log(member, machine.awaited_boards()) &&
        missed >= std::max(kMissedMin, rounds / kMissedOneIn) && lines.size() < kNamedMax)
      lines.push_back(quoted_text(name) + " missed " + std::to_string(missed) + " of " +
                      counted(rounds, "round"));
  }
  lines.resize(std::min(lines.size(), kNamedMax));
  for (const std::string& name : machine.awaited_boards().former())
    if (attendance_of(machine, name).absence == Absence::UnfitData)
      lines.push_back(
          quoted_text(name) +
          " had this job, but its data no longer fit it; give it another log with `signet set " +
          name + " data.paths." + status.job + " PATH`, or run `signet forget --job=" + status.job +
          (name.starts_with('-') ? " -- " : " ") + name + "`");
  if (const auto lacking = lacking_boards(machine); !lacking.empty() && machine.begun())
    lines.push_back("the run lacked " + lacking +
                    ", so its model may not know what the other boards have never seen");
  return lines;
}

}  // namespace signet
