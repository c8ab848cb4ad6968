#include "coordinator/round/attendance.hpp"

#include <algorithm>
#include <cmath>

#include "coordinator/round/round_machine.hpp"
#include "core/base/text.hpp"

namespace signet {
namespace attendance_detail {

constexpr std::uint64_t kMissedMin = 10, kEndOneIn = 10, kShrunkenOneIn = 10;

/// A trainer's failure, or else `other`.
Attendance because_of(const Reason& reason, Absence other) {
  return {reason.hindrance == Hindrance::Trainer ? Absence::NoTrainer : other, reason.text,
          reason.hindrance};
}

std::string setting(const char* key, Duration time) {
  return std::string(key) + " = " + std::to_string(std::llround(std::ceil(seconds(time))));
}

std::string longer_deadline_max(const RoundSpec& round) {
  return setting("round.deadline_max_s", 5 * round.deadline_max);
}

/// A round closes as soon as all boards have answered, so a long deadline costs no time.
std::string longer_deadline(const RoundSpec& round) {
  if (2 * round.deadline_min <= round.deadline_max)
    return "round.deadline_min_s = " +
           std::to_string(std::max(1LL, std::llround(std::floor(seconds(round.deadline_max)))));
  return setting("round.deadline_min_s", 5 * round.deadline_max) + " and " +
         longer_deadline_max(round);
}

/// The rounds whose lack counts against the board: those at the end, or else all; 0 if it has
/// missed only a few.
std::uint64_t rounds_lacked(const Member& member, const RoundMachine& machine) {
  const std::uint64_t all = machine.counted_rounds(), next = machine.replica().next_round().value;
  const std::uint64_t many = std::max(kMissedMin, all / kEndOneIn);
  const std::uint64_t missed = all - std::min(all, member.statistics.voted_rounds());
  if (member.statistics.voted_rounds() == 0 || 2 * missed >= all) return missed;
  const std::uint64_t at_end = next - std::min(next, member.statistics.voted_until().value);
  return at_end >= many ? at_end : 0;
}

Attendance of_voter(const Member& member, const RoundMachine& machine) {
  const std::uint64_t all = machine.replica().next_round().value;
  const Reason why{member.statistics.last_hindrance(),
                   printable(member.statistics.last_abstention())};
  const bool lacks_trainer = why.hindrance == Hindrance::Trainer;
  // The run was given up in a round that waited for this trainer.
  if (member.paused() && all < machine.job().stop.rounds &&
      machine.roster().voted_count() < machine.job().round.quorum && lacks_trainer)
    return because_of(why, Absence::NoTrainer);
  const std::uint64_t lacked = rounds_lacked(member, machine);
  if (lacked == 0) return {};
  // Its agent gives up after several crashes of the trainer, and may return late in the run.
  if (member.statistics.votes() == 0 && lacks_trainer) return because_of(why, Absence::NoTrainer);
  if (member.statistics.abstentions() > 0 &&
      2 * member.statistics.abstentions() >= std::min(lacked, machine.rounds_closed()))
    return because_of(why, member.statistics.last_abstention_kind() == Abstention::Paused
                               ? Absence::Paused
                               : Absence::UnfitData);
  const bool is_gone =
      member.lost() || member.statistics.goodbyes() > 0 || (member.live() && member.disconnected());
  if (is_gone || 2 * (member.statistics.overtaken() + member.statistics.abstentions()) < lacked)
    return {Absence::Off};
  return {Absence::TooSlow, longer_deadline(machine.job().round)};
}

}  // namespace attendance_detail

Attendance attendance_of(const AwaitedBoards& awaited, const std::string& board) {
  using namespace attendance_detail;
  for (const auto* reasons : {&awaited.failures(), &awaited.blocked(), &awaited.late()})
    if (const auto why = reasons->find(board); why != reasons->end())
      return why->second.text.empty()
                 ? Attendance{Absence::TooSlow, longer_deadline_max(awaited.round())}
                 : because_of(why->second, Absence::UnfitData);
  return {Absence::Off};
}

Attendance attendance_of(const RoundMachine& machine, const std::string& board) {
  using namespace attendance_detail;
  const AwaitedBoards& awaited = machine.awaited_boards();
  const auto found = machine.roster().members().find(board);
  if (found == machine.roster().members().end()) return attendance_of(awaited, board);
  const Member& member = found->second;
  if (has_shrunken_log(member, awaited))
    return {Absence::ShrunkenLog, counted(member.data.samples, "sample") + " instead of " +
                                      std::to_string(awaited.usual_samples(board))};
  const bool is_in = member.known() && member.misfit.empty();
  Attendance voter = is_in && machine.begun()
                         ? of_voter(member, machine)
                         : Attendance{member.ready() ? Absence::None : Absence::Off};
  if (voter.took_part()) return voter;
  if (!member.misfit.empty()) return {Absence::UnfitData, "it " + member.misfit};
  if (const Reason& failure = member.last_failure; !failure.text.empty())
    return because_of({failure.hindrance, printable(failure.text)}, Absence::UnfitData);
  // A board that became ready late has missed its rounds for the same reason.
  return voter.absence == Absence::Off ? attendance_of(awaited, board) : voter;
}

bool is_shrunken(std::uint64_t samples, std::uint32_t left_out_percent, std::uint64_t usual) {
  if (samples == 0 || left_out_percent >= 100) return false;
  const std::uint64_t of_log = samples * 100 / (100 - left_out_percent);
  return of_log * attendance_detail::kShrunkenOneIn < usual;
}

bool has_shrunken_log(const Member& member, const AwaitedBoards& awaited) {
  return is_shrunken(member.data.samples, member.data.left_out_percent,
                     awaited.usual_samples(member.name));
}

const char* absence_text(Absence absence) {
  switch (absence) {
    case Absence::None: break;
    case Absence::Off: return "off";
    case Absence::Paused: return "paused";
    case Absence::TooSlow: return "too slow";
    case Absence::NoTrainer: return "no trainer";
    case Absence::UnfitData: return "unfit data";
    case Absence::ShrunkenLog: return "a shrunken log";
  }
  return "";
}

}  // namespace signet
