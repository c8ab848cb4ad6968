#include "coordinator/round/round_closing.hpp"

namespace signet {
namespace {

/// If too few votes are possible, the round closes without a step, and the next one uses other
/// samples. This requires answers from more than half of the fleet; otherwise a single broken board
/// could go through all rounds.
bool is_hopeless(const RoundFacts& round) {
  const std::size_t final_answers = round.voted + round.abstained;
  const bool most_have_answered = final_answers >= round.quorum && 2 * final_answers > round.fleet;
  const bool lacks_voters = round.voted + round.pausing < round.quorum;
  const bool lacks_weight = !round.votes_can_decide && round.pausing == 0;
  return most_have_answered && (lacks_voters || lacks_weight);
}

}  // namespace

Closing decide_closing(const RoundFacts& round) {
  if (round.awaits_return) return Closing::WaitsForReturn;
  if (round.limits_writes) return Closing::WaitsForDisk;
  if (!round.all_have_answered && !round.deadline_has_passed) return Closing::WaitsForVotes;
  const bool has_step = round.voted >= round.quorum && round.votes_can_decide;
  if (!has_step && !is_hopeless(round))
    return round.deadline_has_passed ? Closing::WaitsForQuorum : Closing::WaitsForVotes;
  const bool only_budgets_lack =
      round.without_budget > 0 && round.without_budget >= round.abstained;
  if (!has_step && only_budgets_lack) return Closing::BudgetIsSpent;
  if (round.lacks_needed_board) return Closing::WaitsForBoard;
  return has_step ? Closing::Closes : Closing::ClosesWithoutStep;
}

}  // namespace signet
