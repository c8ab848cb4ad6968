#include "coordinator/round/board_hold.hpp"

#include <algorithm>
#include <utility>

#include "core/base/text.hpp"

namespace signet {
namespace {

std::string why_missing(const Member& member) {
  if (member.declined) return "it has declined the job";
  if (!member.live() || member.disconnected()) return "not connected";
  if (!member.ready()) return "loading its data";
  if (member.paused()) return "paused: " + printable(member.statistics.last_abstention());
  return "no answer";
}

}  // namespace

bool BoardHold::is_available() const {
  const Job& job = run_.job;
  const bool applies =
      run_.out.serving() && job.round.offer_needs_all && job.rate.horizon != Horizon::Open;
  return applies && left_ > Duration::zero();
}

bool BoardHold::is_missing(const Member& member) const {
  // A board without a trainer joins a begun run without samples, also if it has another job.
  const bool has_data =
      member.data.samples > 0 || member.statistics.voted_rounds() > 0 || run_.job.privacy.enabled();
  const bool is_needed =
      member.known() && has_data && member.misfit.empty() && !member.marks.released;
  if (!is_needed) return false;
  if (run_.phase == RunPhase::Voting) return !member.answered_finally();
  const bool evaluates = member.data.held_out > 0U || member.data.only_recall;
  return evaluates && !end_.has_left(member.name);
}

bool BoardHold::lacks_a_board(Instant now) const {
  if (!is_available() || now >= until_) return false;
  const auto& members = run_.roster.members();
  if (run_.phase == RunPhase::Voting && run_.roster.voted_count() == members.size()) return false;
  return std::ranges::any_of(members,
                             [this](const auto& named) { return is_missing(named.second); });
}

void BoardHold::set_holding(Instant now, bool holding) {
  if (holding == is_holding()) return;
  if (holding) {
    until_ = now + left_;
    return;
  }
  left_ = std::exchange(until_, kNever) - now;
  if (left_ > Duration::zero()) return;
  const std::string boards = missing().empty() ? "missing boards" : missing_text();
  run_.out.note(NoteLevel::Warning,
                "no longer waiting for " + boards + ": the run has used up round.wait_s");
}

std::vector<const Member*> BoardHold::missing() const {
  std::vector<const Member*> boards;
  for (const auto& [name, member] : run_.roster.members())
    if (is_missing(member)) boards.push_back(&member);
  return boards;
}

std::string BoardHold::missing_text() const {
  constexpr std::size_t kNamed = 3;
  std::vector<std::string> boards;
  for (const Member* member : missing())
    boards.push_back(member->name + " (" + why_missing(*member) + ")");
  return list_text(boards, kNamed);
}

}  // namespace signet
